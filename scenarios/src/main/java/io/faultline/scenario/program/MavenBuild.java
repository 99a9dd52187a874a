package io.faultline.scenario.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds a Maven project, together with the modules of its reactor that it depends on.
final class MavenBuild extends ProjectBuild {

    private static final String ERROR = "[ERROR]";

    /// Separates a module's directory from its output directory in the path of its class path file.
    private static final String OUTPUT = "@output";

    private final Path root;

    MavenBuild(Path directory) {
        super(directory, "Maven", "mvn");
        this.root =
                upwardsFrom(directory)
                        .filter(at -> at.equals(directory) || aggregates(at, directory))
                        .toList()
                        .getLast();
    }

    private static boolean aggregates(Path aggregator, Path module) {
        return new Pom(aggregator).allModules().contains(module);
    }

    @Override
    Path root() {
        return root;
    }

    /// The phase is `test-compile`, with the tests skipped, because the dependency plugin also
    /// resolves test jars of sibling modules. Maven expands the name of the output file for each
    /// module, so one invocation reveals the output directories as well.
    @Override
    Compiled compile(Path work, Path log) throws IOException {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "--batch-mode",
                                "-Dstyle.color=never",
                                "-Dmaven.test.skip=true",
                                "-DincludeScope=runtime",
                                "-Dmdep.regenerateFile=true",
                                "-Dmdep.outputFile=%s${project.basedir}/%s${project.build.outputDirectory}/classpath"
                                        .formatted(work, OUTPUT),
                                "test-compile",
                                "dependency:build-classpath"));
        var pom = new Pom(directory);
        if (!root.equals(directory)) {
            var selected = pom.activeModules().stream().map(it -> root.relativize(it).toString());
            arguments.addAll(List.of("-am", "-pl", selected.collect(Collectors.joining(","))));
        }
        run(root, arguments, log);
        var modules = new ArrayList<ProjectModule>();
        for (var module : pom.allModules()) {
            var outputs = Path.of(work + module.toString(), OUTPUT);
            for (var file : Files.exists(outputs) ? ClassPath.files(outputs) : List.<Path>of()) {
                modules.add(
                        new ProjectModule(
                                module,
                                List.of(
                                        root.getRoot()
                                                .resolve(outputs.relativize(file.getParent()))),
                                ProjectModule.split(Files.readString(file)),
                                new Pom(module).mainClass().stream().toList()));
            }
        }
        if (modules.isEmpty()) {
            throw failure(
                    "dependency:build-classpath wrote no class path; move the configuration of"
                            + " maven-dependency-plugin into its executions",
                    log);
        }
        var sources =
                new Pom(root)
                        .allModules().stream()
                                .flatMap(module ->
                                        Stream.concat(
                                                new Pom(module).sources(),
                                                Stream.of(module)
                                                        .filter(it -> !it.startsWith(root))));
        return new Compiled(modules, sources.toList());
    }

    @Override
    Optional<String> firstError(List<String> output) {
        return output.stream()
                .filter(line -> line.startsWith(ERROR) || line.startsWith("[FATAL]"))
                .map(line -> line.substring(ERROR.length()).replace("-> [Help 1]", "").strip())
                .filter(line -> !line.isEmpty() && !line.endsWith(":"))
                .findFirst();
    }
}
