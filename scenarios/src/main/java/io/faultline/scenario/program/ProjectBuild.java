package io.faultline.scenario.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Compiles a project with its build tool, and asks the tool for the class paths.
abstract sealed class ProjectBuild permits MavenBuild, GradleBuild {

    /// The result of a build.
    ///
    /// @param modules those in the project's directory and below it, with the main class that the
    ///   build file declares, if any
    /// @param sources the source locations that the build files declare
    record Compiled(List<ProjectModule> modules, List<Path> sources) {}

    final Path directory;
    private final String name;
    private final String command;

    ProjectBuild(Path directory, String name, String command) {
        this.directory = directory;
        this.name = name;
        this.command = command;
    }

    static boolean isProject(Path directory) {
        return isMaven(directory) || GradleBuild.hasScript(directory);
    }

    private static boolean isMaven(Path directory) {
        return Files.isRegularFile(directory.resolve(Pom.NAME));
    }

    /// @param directory the real path of a project
    static ProjectBuild of(Path directory) {
        return isMaven(directory) ? new MavenBuild(directory) : new GradleBuild(directory);
    }

    String name() {
        return name;
    }

    /// The top directory of the multi-module build that the project is part of.
    abstract Path root();

    /// Runs the tool.
    ///
    /// @param work an empty directory
    /// @param log where the tool's output goes
    /// @throws IllegalArgumentException if the build fails
    abstract Compiled compile(Path work, Path log) throws IOException;

    /// The first error in the output of a failed build.
    abstract Optional<String> firstError(List<String> output);

    /// Runs the project's wrapper, or the installed tool if there is no wrapper.
    void run(Path in, List<String> arguments, Path log) throws IOException {
        var line = new ArrayList<>(launcher());
        line.addAll(arguments);
        var process =
                start(
                        new ProcessBuilder(line)
                                .directory(in.toFile())
                                .redirectErrorStream(true)
                                .redirectOutput(log.toFile()));
        process.getOutputStream().close();
        int code = process.onExit().join().exitValue();
        if (code != 0) {
            var output =
                    new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                            .lines()
                            .map(String::strip)
                            .filter(it -> !it.isEmpty())
                            .toList();
            var error = firstError(output).or(() -> output.reversed().stream().findFirst());
            throw failure(error.orElse("exit code " + code), log);
        }
    }

    IllegalArgumentException failure(String error, Path log) {
        return new IllegalArgumentException(
                "%s cannot build %s: %s; the full output is in %s"
                        .formatted(name, directory, error.replace(root() + "/", ""), log));
    }

    private Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "%s cannot be started to build %s; put %s on the PATH, add the wrapper %sw to the project, or use classPath"
                            .formatted(name, directory, command, command),
                    e);
        }
    }

    /// A wrapper often loses its execute permission in an archive.
    private List<String> launcher() {
        return upwardsFrom(directory)
                .takeWhile(at -> at.startsWith(root()))
                .map(at -> at.resolve(command + "w"))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(it -> Files.isExecutable(it) ? List.of("" + it) : List.of("sh", "" + it))
                .orElse(List.of(command));
    }

    static Stream<Path> upwardsFrom(Path directory) {
        return Stream.iterate(directory, at -> at != null, Path::getParent);
    }
}
