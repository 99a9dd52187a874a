package io.faultline.scenario.program;

import io.faultline.scenario.format.Names;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where classes are looked for that are no part of this program.
///
/// @param places jars and folders
public record ClassPath(List<Path> places) {

    private static final String ALL = "*";
    private static final String UP = "..";
    private static final int MOST_FILES = 100_000;
    private static final FileMemo<Path, List<String>> MANIFESTS = new FileMemo<>();

    /// Reads a class path as Java writes it: `lib/*` stands for all jars in a folder, here in the
    /// order of their names.
    ///
    /// @param text the class path
    /// @param whence what it was given by, for messages
    /// @throws IllegalArgumentException if a part of it is not there
    public static ClassPath of(String text, String whence) {
        var places = new ArrayList<Path>();
        for (var part : text.split(File.pathSeparator)) {
            if (!part.isEmpty()) {
                places.addAll(part.endsWith(ALL) ? jars(part, whence) : place(part, whence));
            }
        }
        return new ClassPath(List.copyOf(places));
    }

    /// A class path whose places are said in full.
    ///
    /// @param folder where those begin that are not
    public static String inFull(String text, Path folder) {
        return changed(text, place -> inFull(place, folder));
    }

    /// Where something is that a file in a folder names.
    ///
    /// If the file was moved out of its project after [#seenFrom], the way to the project leads
    /// elsewhere; then the working directory is taken for the project, or else one of the
    /// [InputCopies].
    static Path inFull(Path place, Path folder) {
        var original = original(place, folder);
        return InputCopies.replacing(original, place, folder).orElse(original);
    }

    private static Path original(Path place, Path folder) {
        var there = folder.resolve(place).toAbsolutePath().normalize();
        int up = 0;
        while (up < place.getNameCount() && place.getName(up).toString().equals(UP)) {
            up++;
        }
        if (up == 0 || up == place.getNameCount() || Files.exists(there)) {
            return there;
        }
        var here = place.subpath(up, place.getNameCount()).toAbsolutePath().normalize();
        return Files.exists(here) ? here : there;
    }

    /// What else can be done about a place that is not there, if it may be that the file was moved
    /// which names it.
    ///
    /// @param text places, as the file says them
    /// @param folder that of the file
    static String ifMoved(String text, Path folder) {
        boolean isInProject =
                folder.toAbsolutePath().normalize().startsWith(Path.of("").toAbsolutePath());
        return isInProject
                        || Stream.of(text.split(File.pathSeparator))
                                .noneMatch(it -> it.startsWith(UP))
                ? ""
                : "; if this file was moved out of its project, run the command in the project"
                        + " directory";
    }

    /// A class path as a file in a folder is to say it. People hand on a project as a whole, which
    /// is what the working directory has; so the way to a place is said if both are in it, and else
    /// the place in full. A way that leads up leads over the folder of the project, so that what
    /// comes after that can be found [from there][#inFull].
    public static String seenFrom(Path folder, String text) {
        return changed(text, place -> seenFrom(folder, place));
    }

    static Path seenFrom(Path folder, Path place) {
        var project = Path.of("").toAbsolutePath();
        var from = folder.toAbsolutePath().normalize();
        if (!place.startsWith(project) || !from.startsWith(project)) {
            return place;
        }
        return place.startsWith(from)
                ? from.relativize(place)
                : from.relativize(project).resolve(project.relativize(place));
    }

    private static String changed(String text, UnaryOperator<Path> change) {
        return Arrays.stream(text.split(File.pathSeparator))
                .filter(part -> !part.isEmpty())
                .map(part -> {
                    boolean isAll = part.endsWith(ALL);
                    var name = isAll ? part.substring(0, part.length() - ALL.length()) : part;
                    var place = change.apply(Path.of(name)).toString();
                    return isAll
                            ? (place.isEmpty() ? "" : place + File.separator) + ALL
                            : place.isEmpty() ? "." : place;
                })
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<Path> place(String part, String whence) {
        var place = Path.of(part);
        if (!Files.exists(place)) {
            throw new IllegalArgumentException(
                    "%s names '%s', but there is no such jar or directory%s"
                            .formatted(whence, part, hint(place)));
        }
        return List.of(place);
    }

    /// What may be meant by something that is not there, another thing beside it; or else what
    /// makes it.
    static String hint(Path missing) {
        var at = missing.toAbsolutePath().normalize();
        while (!Files.exists(at.getParent())) {
            at = at.getParent();
        }
        try (var beside = Files.list(at.getParent())) {
            var names = beside.map(it -> it.getFileName().toString()).sorted().toList();
            var meant = Names.hint(at.getFileName().toString(), names);
            return meant.isEmpty() || BuildTool.isOutput(at)
                    ? BuildTool.commandFor(at).map(" — build it with '%s'"::formatted).orElse("")
                    : meant;
        } catch (IOException e) {
            return "";
        }
    }

    private static List<Path> jars(String part, String whence) {
        var folder = Path.of(part.substring(0, part.length() - ALL.length()));
        try (var files = Files.newDirectoryStream(folder, "*.{jar,JAR}")) {
            var jars = new ArrayList<Path>();
            files.forEach(jars::add);
            if (jars.isEmpty()) {
                throw new IllegalArgumentException(
                        whence + " names '" + part + "', but that directory contains no jars");
            }
            Collections.sort(jars);
            return jars;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "%s names '%s', but there is no such directory%s"
                            .formatted(whence, part, hint(folder)),
                    e);
        }
    }

    /// The files in a folder, as far as they can be read; not all if the folder has more than
    /// classes, such as that of a user.
    static List<Path> files(Path folder) {
        var found = new ArrayList<Path>();
        try {
            Files.walkFileTree(
                    folder,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(
                                Path file, BasicFileAttributes attributes) {
                            found.add(file);
                            return found.size() < MOST_FILES
                                    ? FileVisitResult.CONTINUE
                                    : FileVisitResult.TERMINATE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Its places, and those that the `Class-Path` attributes of their manifests name.
    public List<Path> withManifests() {
        var all = new LinkedHashSet<Path>();
        places.forEach(place -> addWithManifest(place.toAbsolutePath().normalize(), all));
        return List.copyOf(all);
    }

    private static void addWithManifest(Path place, Set<Path> all) {
        if (!Files.exists(place) || !all.add(place) || Files.isDirectory(place)) {
            return;
        }
        for (var url : MANIFESTS.get(place, List.of(place), () -> manifestClassPath(place))) {
            try {
                addWithManifest(Path.of(place.toUri().resolve(url)).normalize(), all);
            } catch (IllegalArgumentException | FileSystemNotFoundException _) {
                // The JVM also ignores an entry that is not the URL of a file.
            }
        }
    }

    private static List<String> manifestClassPath(Path place) {
        try (var jar = new JarFile(place.toFile(), false)) {
            return Stream.ofNullable(jar.getManifest())
                    .map(it -> it.getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
                    .filter(urls -> urls != null && !urls.isBlank())
                    .flatMap(urls -> Stream.of(urls.strip().split("\\s+")))
                    .toList();
        } catch (IOException _) {
            return List.of(); // Loading a class from it reports that it is no jar.
        }
    }

    /// Has this thread, and those that it starts, look there too.
    public void use() {
        Thread.currentThread().setContextClassLoader(OwnCode.loader(places));
    }
}
