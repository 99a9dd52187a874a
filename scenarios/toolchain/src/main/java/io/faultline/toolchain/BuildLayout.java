package io.faultline.toolchain;

import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The files and directories that a Maven or Gradle build reads and writes, grouped by [Role].
/// Paths are absolute and need not exist.
record BuildLayout(Map<Role, List<Path>> pathsByRole) {

    static final BuildLayout EMPTY = new BuildLayout(Map.of());

    enum Role {
        /// The directory of a module.
        PROJECT,
        /// A build or settings file, which can name environment variables.
        SCRIPT,
        /// A file or directory that the build may read.
        INPUT,
        /// A file that identifies the JDK or the build tool.
        TOOL,
        /// A directory that the build fills.
        OUTPUT,
        /// An output with an absolute path, which even a build of a [ProjectCopy] writes to.
        SHARED_OUTPUT,
        /// A directory to which the build tool downloads.
        REPOSITORY,
        /// A jar or POM in a repository. The build may download it.
        ARTIFACT
    }

    List<Path> get(Role role) {
        return pathsByRole.getOrDefault(role, List.of());
    }

    BuildLayout withPaths(Role role, Stream<Path> more) {
        var sorted = new TreeSet<>(get(role));
        more.map(path -> path.toAbsolutePath().normalize()).forEach(sorted::add);
        var all = new EnumMap<Role, List<Path>>(Role.class);
        all.putAll(pathsByRole);
        if (!sorted.isEmpty()) {
            all.put(role, List.copyOf(sorted));
        }
        return new BuildLayout(all);
    }

    /// The directories in a role, except those that also hold a module or its sources.
    List<Path> dedicatedDirectories(Role role) {
        var sources = get(Role.PROJECT).stream().map(project -> project.resolve("src")).toList();
        return get(role).stream()
                .filter(path -> sources.stream().noneMatch(it -> it.startsWith(path)))
                .toList();
    }

    /// Whether a path is one of some directories, or below one.
    static boolean isWithinAny(Path path, Collection<Path> directories) {
        return directories.stream().anyMatch(path::startsWith);
    }

    void writeTo(Properties to) {
        pathsByRole.forEach((role, all) -> to.put(role.name(), ProjectModule.joinClassPath(all)));
    }

    static BuildLayout readFrom(Properties from) {
        var layout = EMPTY;
        for (var role : Role.values()) {
            layout =
                    layout.withPaths(
                            role,
                            ProjectModule.splitClassPath(from.getProperty(role.name(), ""))
                                    .stream());
        }
        return layout;
    }
}
