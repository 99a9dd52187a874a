package io.faultline.scenario.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds a Gradle project. An init script adds the task that reports the class paths, so the
/// project needs no plugin.
final class GradleBuild extends ProjectBuild {

    private static final String SCRIPT = "class-path.gradle";

    GradleBuild(Path directory) {
        super(directory, "Gradle", "gradle");
    }

    static boolean hasScript(Path directory) {
        return has(directory, "build") || has(directory, "settings");
    }

    private static boolean has(Path directory, String script) {
        return Stream.of(".gradle", ".gradle.kts")
                .anyMatch(suffix -> Files.isRegularFile(directory.resolve(script + suffix)));
    }

    @Override
    Path root() {
        return upwardsFrom(directory)
                .filter(at -> has(at, "settings"))
                .findFirst()
                .orElse(directory);
    }

    @Override
    Compiled compile(Path work, Path log) throws IOException {
        var script = work.resolve(SCRIPT);
        try (var in = GradleBuild.class.getResourceAsStream(SCRIPT)) {
            Files.copy(in, script);
        }
        var reports = Files.createDirectory(work.resolve("modules"));
        run(
                directory,
                List.of(
                        "--console=plain",
                        "--init-script",
                        script.toString(),
                        "-Dorg.gradle.configuration-cache=false",
                        "-Pfaultline.reports=" + reports,
                        "faultlineClassPath"),
                log);
        var modules = new ArrayList<ProjectModule>();
        var sources = new ArrayList<Path>();
        for (var file : ClassPath.files(reports).stream().sorted().toList()) {
            var report = new Properties();
            try (var in = Files.newInputStream(file)) {
                report.load(in);
            }
            modules.add(
                    new ProjectModule(
                            Path.of(report.getProperty("directory")),
                            ProjectModule.split(report.getProperty("outputs")),
                            ProjectModule.split(report.getProperty("dependencies")),
                            Stream.ofNullable(report.getProperty("main")).toList()));
            sources.addAll(ProjectModule.split(report.getProperty("sources")));
        }
        return new Compiled(modules, sources);
    }

    /// A compiler's error, or else Gradle's account of the failure.
    @Override
    Optional<String> firstError(List<String> output) {
        var account =
                output.stream()
                        .dropWhile(line -> !line.equals("* What went wrong:"))
                        .skip(1)
                        .takeWhile(line -> !line.startsWith("* "))
                        .limit(3)
                        .collect(Collectors.joining(" "));
        return output.stream()
                .filter(line -> line.contains(": error: ") || line.startsWith("e: "))
                .findFirst()
                .or(() -> Optional.of(account).filter(it -> !it.isEmpty()));
    }
}
