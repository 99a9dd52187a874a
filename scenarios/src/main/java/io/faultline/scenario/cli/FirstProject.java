package io.faultline.scenario.cli;

import io.faultline.report.text.Launcher;
import io.faultline.report.text.Printable;
import io.faultline.scenario.init.ProjectScenario;
import io.faultline.scenario.program.Project;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/// `init` in a Maven or Gradle project.
///
/// @param directory an absolute path
record FirstProject(Path directory) {

    private static final String MODEL = ". To model a system instead, add --like or --shards";

    /// The project that a scenario file would belong to: the nearest one between the file and the
    /// working directory. Faultline's own checkout does not count.
    static Optional<FirstProject> around(Path file) {
        var here = Path.of("").toAbsolutePath();
        var own = Optional.ofNullable(System.getProperty(Launcher.HOME)).map(Path::of);
        return Stream.iterate(
                        file.toAbsolutePath().normalize().getParent(),
                        at -> at != null,
                        at -> at.startsWith(here) && !at.equals(here) ? at.getParent() : null)
                .filter(Project::isIn)
                .findFirst()
                .filter(at ->
                        own.filter(it -> at.equals(it.toAbsolutePath().normalize())).isEmpty())
                .map(FirstProject::new);
    }

    /// Builds the project, writes its scenario, and prints what was found and what is left to do.
    ///
    /// @return false if the project cannot be run, so that nothing was written
    boolean write(Path file, CommandLine command) throws IOException {
        var err = command.getErr();
        var folder = file.toAbsolutePath().normalize().getParent();
        ProjectScenario scenario;
        try {
            var module =
                    new Project(directory)
                            .module(it -> err.println("faultline: " + Printable.of(it)));
            if (module.mainClasses().isEmpty()) {
                err.println(
                        "faultline: the project has no main class, so nothing was written; if its"
                                + " framework supplies one, package the project and name the jar in"
                                + " classPath"
                                + MODEL);
                return false;
            }
            var place = directory.resolve(directory.toRealPath().relativize(module.directory()));
            scenario = new ProjectScenario(module, folder.relativize(place.normalize()));
        } catch (IllegalArgumentException e) {
            err.println("faultline: " + Printable.of(e.getMessage()));
            err.println(
                    "faultline: the project cannot be built, so nothing was written; fix the error,"
                            + " or set JAVA_HOME to the JDK that the build needs"
                            + MODEL);
            return false;
        }
        Files.createDirectories(folder);
        Files.writeString(file, scenario.text(), StandardOpenOption.CREATE_NEW);
        var out = command.getOut();
        scenario.findings().forEach(line -> out.println("found:   " + Printable.of(line)));
        scenario.assumption().ifPresent(line -> out.println("check:   " + Printable.of(line)));
        scenario.gaps().forEach(line -> out.println("to do:   " + Printable.of(line)));
        return true;
    }
}
