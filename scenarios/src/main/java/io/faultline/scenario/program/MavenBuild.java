package io.faultline.scenario.program;

import io.faultline.scenario.program.BuildLayout.Role;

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

    /// Separates the directories in the path of a module's class path file.
    private static final String NEXT = "/@next";

    /// Maven expands this for each module, so the path of the file reveals these directories.
    private static final String DIRECTORIES =
            String.join(
                    NEXT,
                    "${project.basedir}",
                    "${project.build.outputDirectory}",
                    "${project.build.directory}",
                    "${settings.localRepository}");

    private final Path root;

    /// What Maven reported for one module.
    private record Report(
            Path module, Path classes, Path output, Path repository, List<Path> classPath) {

        static Report read(Path work, Path file) throws IOException {
            var parts = ("/" + work.relativize(file.getParent())).split(NEXT, -1);
            return new Report(
                    Path.of(parts[0]),
                    Path.of(parts[1]),
                    Path.of(parts[2]),
                    Path.of(parts[3]),
                    ProjectModule.split(Files.readString(file)));
        }
    }

    MavenBuild(Path directory, BuildEnvironment environment) {
        super(directory, environment, "Maven", "mvn");
        this.root =
                upwardsFrom(directory)
                        .filter(at -> at.equals(directory) || aggregates(at, directory))
                        .toList()
                        .getLast();
    }

    private static boolean aggregates(Path aggregator, Path module) {
        return Pom.in(aggregator).allModules().contains(module);
    }

    @Override
    Path root() {
        return root;
    }

    @Override
    BuildLayout declared(BuildLayout reported) {
        return MavenLayout.of(root, environment, reported);
    }

    @Override
    Optional<List<String>> installed() {
        return MavenCommand.find(environment).map(MavenCommand::words);
    }

    /// The phase is `test-compile`, with the tests skipped, because the dependency plugin also
    /// resolves test jars of sibling modules.
    @Override
    Compiled compile(ProjectCopy copy, Path work, Path log) throws IOException {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "--batch-mode",
                                "-Dstyle.color=never",
                                "-Dmaven.test.skip=true",
                                "-DincludeScope=runtime",
                                "-Dmdep.regenerateFile=true",
                                "-Dmdep.outputFile=" + work + DIRECTORIES + "/classpath",
                                "test-compile",
                                "dependency:build-classpath"));
        var pom = Pom.in(directory);
        if (!root.equals(directory)) {
            var selected = pom.activeModules().stream().map(it -> root.relativize(it).toString());
            arguments.addAll(List.of("-am", "-pl", selected.collect(Collectors.joining(","))));
        }
        run(copy, root, arguments, log);
        var reports = new ArrayList<Report>();
        for (var file : ClassPath.files(work)) {
            reports.add(Report.read(work, file));
        }
        var modules = new ArrayList<ProjectModule>();
        for (var module : pom.allModules()) {
            reports.stream()
                    .filter(report -> copy.original(report.module).equals(module))
                    .map(report ->
                            new ProjectModule(
                                    module,
                                    List.of(report.classes),
                                    report.classPath,
                                    Pom.in(module).mainClass().stream().toList()))
                    .forEach(modules::add);
        }
        if (modules.isEmpty()) {
            throw failure(
                    "dependency:build-classpath wrote no class path; move the configuration of"
                            + " maven-dependency-plugin into its executions",
                    log);
        }
        return new Compiled(modules, layout(copy, reports));
    }

    private static BuildLayout layout(ProjectCopy copy, List<Report> reports) {
        var layout =
                BuildLayout.EMPTY
                        .with(Role.PROJECT, reports.stream().map(it -> copy.original(it.module)))
                        .with(
                                Role.REPOSITORY,
                                reports.stream().map(it -> copy.original(it.repository)));
        return copy.withOutputs(
                layout, reports.stream().flatMap(it -> Stream.of(it.classes, it.output)));
    }

    @Override
    Optional<String> firstError(List<String> output) {
        return MavenCommand.firstError(output);
    }
}
