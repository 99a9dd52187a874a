package io.faultline.scenario;

import io.faultline.scenario.compose.PrivateSources;
import io.faultline.scenario.entity.EntityDefaults;
import io.faultline.scenario.entity.SourceReference;
import io.faultline.scenario.format.Parameters;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.YamlReader;
import io.faultline.scenario.format.YamlWriter;
import io.faultline.scenario.program.AgentPaths;
import io.faultline.scenario.program.ClassPath;
import io.faultline.scenario.program.ImagePaths;
import io.faultline.scenario.program.ProgramPaths;
import io.faultline.toolchain.SourceFile;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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

    /// The paths and class paths that the programs of a scenario name.
    public static List<String> programPaths(String scenario) {
        var paths = new ArrayList<String>();
        rewritePaths(
                scenario,
                path -> {
                    paths.add(path);
                    return path;
                });
        return paths;
    }

    /// The env files to which the references of a scenario lead.
    public static List<String> envFiles(String scenario) {
        var paths = new ArrayList<String>();
        rewriteEnvFiles(
                scenario,
                path -> {
                    paths.add(path);
                    return path;
                });
        return paths;
    }

    private static String rewriteEnvFiles(String scenario, UnaryOperator<String> places) {
        UnaryOperator<Mapping> change =
                tree ->
                        PrivateSources.rewriteEnvFiles(
                                tree, it -> places.apply(it.replace("$$", "$")).replace("$", "$$"));
        return scenario.contains("private:")
                ? rewriteSection(rewriteSection(scenario, PROGRAMS_KEY, change), "clients", change)
                : scenario;
    }

    /// Rewrites the `class` of each entity.
    public static String rewriteEntityClasses(String scenario, UnaryOperator<String> change) {
        return rewriteSection(
                scenario,
                EntityDefaults.KEY,
                entities -> {
                    var changed = entities;
                    for (var entry : entities.entries()) {
                        if (entry.value() instanceof Mapping entity) {
                            changed =
                                    changed.with(
                                            entry.name(),
                                            rewritePaths(entity, EntityDefaults.CLASS_KEY, change));
                        }
                    }
                    return changed;
                });
    }

    /// Env files, and the Compose files of a resolved scenario, are no inputs of its programs, but
    /// move with them.
    private static String rewriteAllPaths(String scenario, UnaryOperator<String> places) {
        return rewriteSection(
                rewriteEnvFiles(rewritePaths(scenario, places), places),
                "compose",
                compose ->
                        compose.get("resolved").isPresent()
                                        && compose.get("files").orElse(null)
                                                instanceof Yaml.Sequence(var place, var files)
                                ? compose.with(
                                        "files",
                                        new Yaml.Sequence(
                                                place,
                                                files.stream()
                                                        .map(it -> rewritePath(it, places))
                                                        .toList()))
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
        var changed = rewritePaths(rewriteAgentPaths(programs, places), "classPath", places);
        for (var entry : programs.entries()) {
            if (entry.value() instanceof Mapping program) {
                var explicit =
                        ProgramPaths.withDefaultDirectory(rewriteAgentPaths(program, places));
                changed = changed.with(entry.name(), rewriteProgramPaths(explicit, places));
            }
        }
        return changed;
    }

    private static Mapping rewriteAgentPaths(Mapping settings, UnaryOperator<String> places) {
        return new AgentPaths(places).in(settings);
    }

    private static Mapping rewriteProgramPaths(Mapping given, UnaryOperator<String> places) {
        var program =
                new ImagePaths((path, _) ->
                        places.apply(path.replace("$$", "$")).replace("$", "$$"))
                        .in(given);
        var files =
                program.get("files").orElse(null) instanceof Mapping own
                        ? program.with("files", rewritePaths(own, "folder", places))
                        : rewritePaths(program, "files", places);
        if (files.get("server").orElse(null) instanceof Mapping server) {
            files =
                    files.with(
                            "server",
                            rewritePaths(rewritePaths(server, "path", places), "init", places));
        }
        if (files.get("versions").orElse(null) instanceof Mapping versions) {
            var changed = versions;
            for (var entry : versions.entries()) {
                if (entry.value() instanceof Mapping version) {
                    changed = changed.with(entry.name(), rewriteProgramPaths(version, places));
                }
            }
            files = files.with("versions", changed);
        }
        var built =
                files.get("project").orElse(null) instanceof Mapping project
                        ? files.with("project", rewritePaths(project, "directory", places))
                        : rewritePaths(files, "project", places);
        return rewritePaths(
                rewritePaths(rewritePaths(built, "directory", places), "classPath", places),
                "main",
                main -> main.endsWith(SourceFile.JAVA_SUFFIX) ? places.apply(main) : main);
    }

    /// Rewrites the path under a key, if there is one.
    private static Mapping rewritePaths(Mapping mapping, String key, UnaryOperator<String> change) {
        return mapping.get(key)
                .map(it -> mapping.with(key, rewritePath(it, change)))
                .orElse(mapping);
    }

    /// Scenarios escape a dollar sign by doubling it.
    private static Yaml rewritePath(Yaml path, UnaryOperator<String> change) {
        return path instanceof Scalar(var place, var text, var type)
                ? Parameters.protect(new Scalar(place, change.apply(text.replace("$$", "$")), type))
                : path;
    }
}
