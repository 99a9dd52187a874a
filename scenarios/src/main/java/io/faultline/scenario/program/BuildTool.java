package io.faultline.scenario.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What builds the programs of a project.
enum BuildTool {
    GRADLE("build", "./gradlew installDist", "build.gradle", "build.gradle.kts"),
    MAVEN("target", "mvn package", "pom.xml");

    private final Path output;
    private final String command;
    private final List<String> files;

    /// @param output the folder into which it builds
    /// @param files by which its projects are known
    BuildTool(String output, String command, String... files) {
        this.output = Path.of(output);
        this.command = command;
        this.files = List.of(files);
    }

    /// The command that makes something, if that is where such a tool puts what it makes.
    ///
    /// @param missing its absolute path
    static Optional<String> commandFor(Path missing) {
        return Stream.iterate(missing, at -> at.getParent() != null, Path::getParent)
                .flatMap(at -> Stream.of(values()).filter(tool -> tool.buildsInto(at)))
                .findFirst()
                .map(tool -> tool.command);
    }

    /// Whether such a tool puts all that it makes into a folder.
    static boolean isOutput(Path folder) {
        return Stream.of(values()).anyMatch(tool -> tool.buildsInto(folder));
    }

    private boolean buildsInto(Path folder) {
        return folder.endsWith(output)
                && files.stream().anyMatch(file -> Files.exists(folder.resolveSibling(file)));
    }
}
