package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.DataFiles;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.PatternSyntaxException;

/// The text of a real system's configuration file, as input to the format parsers. Maps line
/// numbers to source positions, and loads included files with limits on their depth and number.
public final class ConfigFile {

    /// How deeply values may be nested.
    private static final int MAX_NESTING_DEPTH = 100;

    private static final int MAX_INCLUDE_DEPTH = 20;
    private static final int MAX_INCLUDES = 1000;

    private final Path path;
    private final String text;
    private final List<String> lines;
    private final Consumer<String> noteListener;
    private final int includeDepth;
    private final AtomicInteger includeCount;

    /// @param noteListener receives notes for the user about how the file was read
    public ConfigFile(Path path, String text, Consumer<String> noteListener) {
        this(path, text, noteListener, 0, new AtomicInteger());
    }

    private ConfigFile(
            Path path,
            String text,
            Consumer<String> noteListener,
            int includeDepth,
            AtomicInteger includeCount) {
        this.path = path;
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
        this.lines = this.text.lines().toList();
        this.noteListener = noteListener;
        this.includeDepth = includeDepth;
        this.includeCount = includeCount;
    }

    public String name() {
        return path.toString();
    }

    /// The text, with `\n` for every line break.
    String text() {
        return text;
    }

    List<String> lines() {
        return lines;
    }

    /// The part of the file name after the last dot, in lower case.
    String extension() {
        var name = String.valueOf(path.getFileName());
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /// The position of the first non-blank character of a line.
    Place place(int line) {
        var source = lineText(line);
        return place(line, source.length() - source.stripLeading().length() + 1);
    }

    Place place(int line, int column) {
        return new Place(name(), Math.max(line, 0), Math.max(column, 1), lineText(line), "");
    }

    private String lineText(int line) {
        return line >= 1 && line <= lines.size() ? lines.get(line - 1) : "";
    }

    /// Notes that something the file refers to was not read.
    void noteSkipped(Place place, String what) {
        noteListener.accept(
                "did not read %s, named in %s"
                        .formatted(
                                what,
                                place.line() == 0
                                        ? place.file()
                                        : place.file() + ":" + place.line()));
    }

    /// Refuses values that are nested too deeply to be configuration.
    static void checkNestingDepth(int depth, Place place) {
        if (depth > MAX_NESTING_DEPTH) {
            throw new ConfigException(
                    place, "nested more than " + MAX_NESTING_DEPTH + " levels deep");
        }
    }

    boolean canInclude(String name, Place named) {
        return Files.isRegularFile(resolveIncludePath(name, named));
    }

    /// Loads an included file. Relative names are resolved against this file's directory.
    ConfigFile loadIncluded(String name, Place named) {
        return loadIncluded(resolveIncludePath(name, named), named);
    }

    /// The files that match a name with wildcards in its last part, in alphabetical order.
    List<ConfigFile> loadIncludedMatching(String pattern, Place named) {
        int slash = pattern.lastIndexOf('/') + 1;
        if (pattern.substring(slash).chars().noneMatch(c -> "*?[".indexOf(c) >= 0)) {
            return List.of(loadIncluded(pattern, named));
        }
        var directory = resolveIncludePath(pattern.substring(0, slash), named);
        var found = new ArrayList<Path>();
        try (var matches = Files.newDirectoryStream(directory, pattern.substring(slash))) {
            matches.forEach(found::add);
        } catch (IOException | PatternSyntaxException _) {
            found.clear();
        }
        if (found.isEmpty()) {
            noteSkipped(named, pattern + " (no file matches)");
        }
        return found.stream().sorted().map(file -> loadIncluded(file, named)).toList();
    }

    private Path resolveIncludePath(String name, Place named) {
        try {
            return path.resolveSibling(name);
        } catch (InvalidPathException e) {
            throw new ConfigException(named, "'" + name + "' is not a valid file name", e);
        }
    }

    private ConfigFile loadIncluded(Path file, Place named) {
        if (includeDepth >= MAX_INCLUDE_DEPTH || includeCount.incrementAndGet() > MAX_INCLUDES) {
            throw new ConfigException(
                    named,
                    "cannot include %s: includes form a cycle, are more than %s deep, or number more than %s"
                            .formatted(file.normalize(), MAX_INCLUDE_DEPTH, MAX_INCLUDES));
        }
        var problems = new Problems();
        var included =
                new DataFiles(Optional.of(Path.of("")), problems, noteListener)
                        .readText(named, file.toString())
                        .orElseThrow(() ->
                                new ConfigException(
                                        named,
                                        problems.sorted().getFirst().message()
                                                + "; put the included file there, or change this"
                                                + " line"));
        return new ConfigFile(file, included, noteListener, includeDepth + 1, includeCount);
    }
}
