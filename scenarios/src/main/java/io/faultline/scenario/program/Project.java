package io.faultline.scenario.program;

import io.faultline.scenario.format.Names;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// A Maven or Gradle project. Its own build tool compiles it and resolves its dependencies. The
/// result is cached by the contents of the sources, so seeds, workers and later commands share one
/// build.
public record Project(Path directory) {

    /// How many builds of a project the cache keeps.
    private static final int KEPT = 5;

    /// The snapshots that this JVM has verified, by their directory in the cache.
    private static final Map<Path, BuildSnapshot> VERIFIED = new ConcurrentHashMap<>();

    /// Whether a directory has a Maven or Gradle build file.
    public static boolean isIn(Path directory) {
        return ProjectBuild.isProject(directory);
    }

    /// The module to run: the project itself, or its only submodule with a main class.
    ///
    /// @throws IllegalArgumentException if the build fails, or there is no such module
    public ProjectModule module() {
        return module(_ -> {});
    }

    /// As [#module()].
    ///
    /// @param progress takes a sentence before the build tool starts
    public ProjectModule module(Consumer<String> progress) {
        if (!isIn(directory)) {
            throw new IllegalArgumentException(
                    "project must be a directory with a pom.xml, build.gradle or build.gradle.kts;"
                            + " got "
                            + directory);
        }
        try {
            var real = directory.toRealPath();
            return choose(real, snapshot(ProjectBuild.of(real), progress).modules());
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

    private static BuildSnapshot snapshot(ProjectBuild build, Consumer<String> progress)
            throws IOException {
        var kind = CacheEntry.of("project", build.directory.toString()).directory().getFileName();
        var digest = SourceDigest.of(List.of(build.root()));
        var entry = CacheEntry.of(kind.toString(), digest + System.getenv("MAVEN_ARGS"));
        var known = VERIFIED.get(entry.directory());
        if (known != null && Files.exists(entry.directory()) && known.isCurrent()) {
            return known;
        }
        CacheEntry.Builder builder =
                to -> {
                    progress.accept("building %s with %s".formatted(build.directory, build.name()));
                    CacheEntry.keepNewest(kind.toString(), KEPT);
                    BuildSnapshot.take(build, to);
                };
        var snapshot = BuildSnapshot.read(entry.get(builder));
        if (!snapshot.isCurrent()) {
            entry.invalidate();
            snapshot = BuildSnapshot.read(entry.get(builder));
        }
        if (digest.equals(SourceDigest.of(List.of(build.root())))) {
            VERIFIED.put(entry.directory(), snapshot);
        } else {
            entry.invalidate(); // The sources changed during the build.
        }
        return snapshot;
    }
}
