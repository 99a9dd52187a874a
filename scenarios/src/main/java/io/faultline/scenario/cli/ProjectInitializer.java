package io.faultline.scenario.cli;

import io.faultline.report.text.Launcher;
import io.faultline.report.text.Printable;
import io.faultline.scenario.init.DraftSelection;
import io.faultline.scenario.init.ProjectScenario;
import io.faultline.toolchain.FirstBuild;
import io.faultline.toolchain.Project;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Implements `faultline init` inside a Maven or Gradle project: builds the project, generates a
/// scenario that runs it, tries the scenario once without faults and writes it.
///
/// @param directory the absolute path of the project
record ProjectInitializer(Path directory) {

    private static final String MODEL = ". To model a system instead, add --like or --shards";

    /// What became of a project's scenario.
    enum Outcome {
        NOT_WRITTEN,

        /// It was written, but does not work yet.
        TRIAL_FAILED,

        TRIAL_PASSED
    }

    /// The Maven or Gradle project that a scenario file would belong to.
    static Optional<ProjectInitializer> around(Path file) {
        return candidates(file).filter(Project::isIn).findFirst().map(ProjectInitializer::new);
    }

    /// The directories between a file and the working directory, the nearest first. Faultline's own
    /// checkout does not count.
    static Stream<Path> candidates(Path file) {
        var here = Path.of("").toAbsolutePath();
        var own =
                Optional.ofNullable(System.getProperty(Launcher.HOME))
                        .map(it -> Path.of(it).toAbsolutePath().normalize());
        return Stream.iterate(
                        file.toAbsolutePath().normalize().getParent(),
                        at -> at != null,
                        at -> at.startsWith(here) && !at.equals(here) ? at.getParent() : null)
                .takeWhile(at -> !own.equals(Optional.of(at)));
    }

    /// Builds the project, tries and writes its scenario, and prints what was found and what is
    /// left to do.
    Outcome write(Path file, CommandLine command) throws IOException {
        var err = command.getErr();
        Consumer<String> progress =
                line -> {
                    err.println("faultline: " + Printable.of(line));
                    err.flush();
                };
        var folder =
                Files.createDirectories(file.toAbsolutePath().normalize().getParent()).toRealPath();
        DraftSelection draft;
        Optional<Path> files;
        try {
            var build = FirstBuild.of(directory.toRealPath(), progress);
            if (build.modules().stream().allMatch(module -> module.mainClasses().isEmpty())) {
                progress.accept(
                        "the project has no main class, so nothing was written; if its framework"
                                + " supplies one, package the project and name the jar in classPath"
                                + MODEL);
                return Outcome.NOT_WRITTEN;
            }
            var scenario = new ProjectScenario(build.project(), build.modules(), folder);
            files = scenario.linkFiles();
            draft = new DraftSelection(scenario, progress);
        } catch (IllegalArgumentException e) {
            progress.accept(e.getMessage());
            progress.accept(
                    "the project cannot be built, so nothing was written; fix the error, or set"
                            + " JAVA_HOME to the JDK that the build needs"
                            + MODEL);
            return Outcome.NOT_WRITTEN;
        }
        Files.writeString(file, draft.text(), StandardOpenOption.CREATE_NEW);
        var out = command.getOut();
        BiConsumer<String, String> print =
                (label, line) -> out.println("%-8s %s".formatted(label + ":", Printable.of(line)));
        draft.findings().forEach(line -> print.accept("found", line));
        draft.warnings().forEach(line -> print.accept("note", line));
        draft.unreached().forEach(line -> print.accept("note", line));
        draft.gaps().forEach(line -> print.accept("to do", line));
        var failure = draft.failure(file.toString());
        if (failure.isPresent()) {
            print.accept("failed", failure.get());
            print.accept("logs", "" + draft.writeLogs(Results.folder(draft.name(), "init")));
        } else if (draft.hasClient()) {
            print.accept("ready", "without faults, the client's writes succeed and are all listed");
        }
        files.ifPresent(
                links -> print.accept("written", "" + file.resolveSibling(links.getFileName())));
        return failure.isPresent() ? Outcome.TRIAL_FAILED : Outcome.TRIAL_PASSED;
    }
}
