package io.faultline.scenario;

import io.faultline.model.runtime.disk.FileTree;
import io.faultline.scenario.compose.PrivateSettings;
import io.faultline.scenario.compose.PrivateSources;
import io.faultline.scenario.entity.EntityDefaults;
import io.faultline.scenario.entity.SourceReference;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.YamlReader;
import io.faultline.scenario.format.YamlWriter;
import io.faultline.scenario.program.AgentPaths;
import io.faultline.scenario.program.ClassPath;
import io.faultline.scenario.program.ImagePaths;
import io.faultline.scenario.program.PrivateFiles;
import io.faultline.scenario.program.ProgramCode;
import io.faultline.scenario.program.ProgramPaths;
import io.faultline.scenario.service.ServerSettings;
import io.faultline.toolchain.SourceFile;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Rewrites the program paths in a scenario's YAML text between absolute and relative form. Saved
/// files use paths relative to their own directory, so that a project can be moved or shared;
/// everywhere else, paths are absolute.
public final class ScenarioPathRewriter {

    private static final String PROGRAMS_KEY = "programs";

    private ScenarioPathRewriter() {}

    /// Makes the paths relative to a directory, for saving the scenario there.
    public static String toRelative(Path folder, String scenario) {
        return rewriteAllPaths(scenario, places -> ClassPath.relativeTo(folder, places));
    }

    /// Makes the paths absolute in a scenario that was read from a directory.
    public static String toAbsolute(Path folder, String scenario) {
        return rewriteAllPaths(scenario, places -> ClassPath.toAbsolute(places, folder));
    }

    /// The real paths of the programs' files that no result may have a copy of.
    public static SortedSet<Path> privateFiles(Scenario scenario) throws IOException {
        var files = PrivateFiles.below(inputPaths(scenario));
        var named = pathsOf(scenario, ScenarioPathRewriter::rewriteEnvFiles);
        scenario.compose()
                .map(it -> PrivateSettings.reread(it, System.getenv()).files())
                .ifPresent(all -> all.forEach(it -> named.add(it.toString())));
        named.forEach(it -> files.add(Path.of(FileTree.canonicalPath(it))));
        files.removeIf(it -> !Files.isRegularFile(it));
        return files;
    }

    /// Everything that the programs name by path, except the installations of servers.
    public static SortedSet<Path> inputPaths(Scenario scenario) {
        var paths = new TreeSet<Path>();
        for (var classPath : pathsOf(scenario, ScenarioPathRewriter::rewritePaths)) {
            Stream.of(classPath.split(File.pathSeparator))
                    .map(it -> Path.of(it.endsWith("*") ? it.substring(0, it.length() - 1) : it))
                    .filter(it -> it.isAbsolute() && Files.exists(it))
                    .forEach(paths::add);
        }
        for (var code : scenario.system().code()) {
            if (code.settings().service().isEmpty() && !code.settings().isCommandOrImage()) {
                code.allVersions().flatMap(ProgramCode::sourceFiles).forEach(paths::add);
            }
            code.settings()
                    .server()
                    .flatMap(ServerSettings::path)
                    .map(Path::of)
                    .ifPresent(paths::remove);
        }
        return paths;
    }

    /// The paths that a rewriting of a scenario comes across.
    private static List<String> pathsOf(
            Scenario scenario, BiConsumer<String, UnaryOperator<String>> rewriting) {
        var paths = new ArrayList<String>();
        rewriting.accept(
                ScenarioWriter.write(scenario),
                path -> {
                    paths.add(path);
                    return path;
                });
        return paths;
    }

    private static String rewriteEnvFiles(String scenario, UnaryOperator<String> places) {
        UnaryOperator<Mapping> change =
                tree -> PrivateSources.rewriteEnvFiles(tree, escaped(places));
        return scenario.contains("private:")
                ? rewriteSection(rewriteSection(scenario, PROGRAMS_KEY, change), "clients", change)
                : scenario;
    }

    /// Rewrites the `class` of each entity.
    public static String rewriteEntityClasses(String scenario, UnaryOperator<String> change) {
        return rewriteSection(
                scenario,
                EntityDefaults.KEY,
                entities ->
                        entities.mapMappings(
                                it -> rewritePaths(it, EntityDefaults.CLASS_KEY, change)));
    }

    /// Env files, and the Compose files of a resolved scenario, are no inputs of its programs, but
    /// move with them.
    private static String rewriteAllPaths(String scenario, UnaryOperator<String> places) {
        return rewriteSection(
                rewriteEnvFiles(rewritePaths(scenario, places), places),
                "compose",
                compose ->
                        compose.get("resolved").isPresent()
                                ? compose.update(
                                        "files",
                                        files -> files.mapItems(it -> rewritePath(it, places)))
                                : compose);
    }

    private static String rewritePaths(String scenario, UnaryOperator<String> places) {
        return rewriteSection(
                rewriteEntityClasses(scenario, it -> SourceReference.mapFile(it, places)),
                PROGRAMS_KEY,
                it -> rewritePrograms(it, places));
    }

    private static String rewriteSection(
            String scenario, String key, UnaryOperator<Mapping> change) {
        if (!scenario.contains("\n" + key + ":")
                || !(YamlReader.read("", scenario, new Problems()).orElse(null)
                        instanceof Mapping whole)
                || !(whole.get(key).orElse(null) instanceof Mapping section)) {
            return scenario;
        }
        var comments =
                scenario.lines()
                        .takeWhile(line -> line.startsWith("#"))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
        return comments + YamlWriter.write(whole.with(key, change.apply(section)));
    }

    private static Mapping rewritePrograms(Mapping programs, UnaryOperator<String> places) {
        var agents = new AgentPaths(places);
        return rewritePaths(agents.in(programs), "classPath", places)
                .mapMappings(it ->
                        rewriteProgramPaths(
                                ProgramPaths.withDefaultDirectory(agents.in(it)), places));
    }

    private static Mapping rewriteProgramPaths(Mapping given, UnaryOperator<String> places) {
        UnaryOperator<String> sourceFile =
                main -> main.endsWith(SourceFile.JAVA_SUFFIX) ? places.apply(main) : main;
        return new ImagePaths((path, _) -> escaped(places).apply(path))
                .in(given)
                .update("files", it -> rewritePathOr(it, "folder", places))
                .updateMapping(
                        "server",
                        it -> rewritePaths(rewritePaths(it, "path", places), "init", places))
                .updateMapping(
                        "versions", all -> all.mapMappings(it -> rewriteProgramPaths(it, places)))
                .update("project", it -> rewritePathOr(it, "directory", places))
                .update("directory", it -> rewritePath(it, places))
                .update("classPath", it -> rewritePath(it, places))
                .update("main", it -> rewritePath(it, sourceFile));
    }

    /// Rewrites a path that stands alone, or under a key of a mapping.
    private static Yaml rewritePathOr(Yaml value, String key, UnaryOperator<String> change) {
        return value instanceof Mapping mapping
                ? rewritePaths(mapping, key, change)
                : rewritePath(value, change);
    }

    /// Rewrites the path under a key, if there is one.
    private static Mapping rewritePaths(Mapping mapping, String key, UnaryOperator<String> change) {
        return mapping.update(key, it -> rewritePath(it, change));
    }

    /// Scenarios escape a dollar sign by doubling it.
    private static UnaryOperator<String> escaped(UnaryOperator<String> change) {
        return path -> change.apply(path.replace("$$", "$")).replace("$", "$$");
    }

    private static Yaml rewritePath(Yaml path, UnaryOperator<String> change) {
        return path instanceof Scalar it ? it.withText(escaped(change).apply(it.text())) : path;
    }
}
