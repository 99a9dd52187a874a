package io.faultline.toolchain;

import io.faultline.toolchain.BuildLayout.Role;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Caches the Maven or Gradle builds of one user project, keyed by a digest of the build's inputs.
///
/// Only the build tool knows all inputs and outputs. So the digest uses the [BuildLayout] that the
/// last build reported, and a build is kept only if its own report leads to the same digest.
final class BuildCache {

    private static final String FORCE = "FAULTLINE_REBUILD";

    /// How many builds of a project the cache keeps.
    private static final int KEPT = 5;

    /// If the inputs still change after this many builds in a row, the last one is used, but not
    /// kept.
    private static final int MAX_BUILDS = 3;

    private final ProjectBuild build;
    private final Consumer<String> progress;
    private final String kind;
    private int builds;

    /// @param progress receives a message before the build tool starts
    BuildCache(ProjectBuild build, Consumer<String> progress) {
        this.build = build;
        this.progress = progress;
        var identity = build.directory + (build.arguments.isEmpty() ? "" : "" + build.arguments);
        this.kind = "" + CacheEntry.of("build", identity).directory().getFileName();
    }

    /// Whether `FAULTLINE_REBUILD` forces a build, regardless of the cache.
    ///
    /// @throws IllegalArgumentException if the variable has an unknown value
    static boolean isForced(BuildEnvironment environment) {
        var value = environment.get(FORCE).orElse("false");
        if (!Set.of("true", "1", "false", "0").contains(value)) {
            throw new IllegalArgumentException(
                    "%s must be true or false; got '%s'".formatted(FORCE, value));
        }
        return value.equals("true") || value.equals("1");
    }

    /// Returns the build for the current inputs, running the build tool if necessary.
    ///
    /// @throws IllegalArgumentException if the build fails
    BuildSnapshot current(boolean isForced) throws IOException {
        var reported = lastReported();
        for (int attempt = 1; ; attempt++) {
            var layout = build.layout(reported);
            var inputs = new BuildInputs(layout, build.environment);
            var entry = CacheEntry.of(kind, inputs.digest());
            int before = builds;
            if (isForced) {
                entry.invalidate();
            }
            var snapshot = get(entry, layout, inputs);
            boolean isNew = builds > before;
            if (!isNew && snapshot.reported().equals(reported)) {
                return snapshot;
            }
            reported = snapshot.reported();
            var now = new BuildInputs(build.layout(reported), build.environment);
            if (now.digest().equals(inputs.digest()) && (!isNew || wasClean(layout, reported))) {
                return snapshot;
            }
            entry.invalidate();
            if (isNew && attempt >= MAX_BUILDS) {
                return snapshot;
            }
        }
    }

    private BuildLayout lastReported() throws IOException {
        for (var directory : CacheEntry.newestFirst(kind)) {
            try {
                return BuildSnapshot.read(directory).reported();
            } catch (IOException | IllegalArgumentException _) {
                // That build failed, or its entry is damaged.
            }
        }
        return BuildLayout.EMPTY;
    }

    private BuildSnapshot get(CacheEntry entry, BuildLayout layout, BuildInputs inputs)
            throws IOException {
        CacheEntry.Builder builder =
                to -> {
                    builds++;
                    progress.accept("building %s with %s".formatted(build.directory, build.name()));
                    CacheEntry.keepNewest(kind, KEPT);
                    var top = to.resolveSibling(kind + ".copy");
                    try (var copy = ProjectCopy.create(top, layout, inputs);
                            var _ = SharedOutputs.setAside(layout, build.environment)) {
                        BuildSnapshot.take(build, copy, to);
                    }
                };
        var snapshot = BuildSnapshot.read(entry.get(builder));
        if (snapshot.isCurrent(build.environment)) {
            return snapshot;
        }
        entry.invalidate();
        return BuildSnapshot.read(entry.get(builder));
    }

    /// Whether all output directories were empty when the build began.
    private static boolean wasClean(BuildLayout assumed, BuildLayout reported) {
        return Stream.of(Role.OUTPUT, Role.SHARED_OUTPUT)
                .allMatch(role ->
                        reported.dedicated(role).stream()
                                .filter(Files::exists)
                                .allMatch(it -> BuildLayout.isWithin(it, assumed.dedicated(role))));
    }
}
