package io.faultline.scenario.program;

import io.faultline.scenario.format.Names;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// A Maven or Gradle project. Its own build tool compiles it and resolves its dependencies. The
/// result is cached by the inputs of the build, so seeds, workers and later commands share it.
public record Project(Path directory) {

    /// The latest build of each project that this JVM has checked, by the project's real path.
    private static final Map<Path, BuildSnapshot> CHECKED = new ConcurrentHashMap<>();

    /// Whether a directory has a Maven or Gradle build file.
    public static boolean isIn(Path directory) {
        return ProjectBuild.isProject(directory);
    }

    /// The module that [#module(Consumer)] last returned. The inputs are checked when a scenario is
    /// read, and not again for each of its runs.
    ///
    /// @throws IllegalArgumentException if the build fails, or there is no such module
    public ProjectModule module() {
        var real = realDirectory();
        var known = CHECKED.get(real);
        return known != null && known.exists() ? choose(real, known.modules()) : module(_ -> {});
    }

    /// The module to run: the project itself, or its only submodule with a main class. The project
    /// is built if its inputs have changed.
    ///
    /// @param progress takes a sentence before the build tool starts
    /// @throws IllegalArgumentException if the build fails, or there is no such module
    public ProjectModule module(Consumer<String> progress) {
        return module(BuildEnvironment.current(), progress);
    }

    ProjectModule module(BuildEnvironment environment, Consumer<String> progress) {
        var real = realDirectory();
        boolean isForced = BuildCache.isForced(environment) && !CHECKED.containsKey(real);
        try {
            var cache = new BuildCache(ProjectBuild.of(real, environment), progress);
            var snapshot = cache.current(isForced);
            CHECKED.put(real, snapshot);
            return choose(real, snapshot.modules());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path realDirectory() {
        if (!isIn(directory)) {
            throw new IllegalArgumentException(
                    "project must be a directory with a pom.xml, build.gradle or build.gradle.kts;"
                            + " got "
                            + directory);
        }
        try {
            return directory.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ProjectModule choose(Path project, List<ProjectModule> modules) {
        var runnable = modules.stream().filter(it -> !it.mainClasses().isEmpty()).toList();
        var candidates = runnable.isEmpty() ? modules : runnable;
        if (candidates.isEmpty()) {
            throw new IllegalArgumentException(
                    "the build of %s produced no classes; project must name a module with sources"
                            .formatted(project));
        }
        var own = candidates.stream().filter(it -> it.directory().equals(project)).findFirst();
        if (own.isEmpty() && candidates.size() > 1) {
            var names = candidates.stream().map(it -> "" + project.relativize(it.directory()));
            throw new IllegalArgumentException(
                    "%s has several modules that could run; choose the directory of one: %s"
                            .formatted(project, Names.listed(names.toList())));
        }
        return own.orElse(candidates.getFirst());
    }
}
