package io.faultline.scenario.program;

import io.faultline.scenario.format.Binder;
import io.faultline.scenario.format.DataFiles;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Resolves the `project` settings while a scenario is parsed: builds each Maven or Gradle project,
/// and fills in its absolute path and main class. A failed build is reported once, however many
/// programs use the project.
final class ProjectSettings {

    private static final String PROJECT = "project";
    private static final String DIRECTORY = "directory";
    private static final String MAIN = "main";

    private final DataFiles inputs;
    private final Map<Project, Optional<ProjectModule>> built = new HashMap<>(); // never iterated

    ProjectSettings(DataFiles inputs) {
        this.inputs = inputs;
    }

    /// A program or version with the absolute path of its project, and with the project's main
    /// class unless it names one.
    ///
    /// @param inheritsMain whether it has a main class even if the project does not provide one
    Mapping fill(Mapping program, boolean inheritsMain) {
        var given = program.get(PROJECT);
        var named =
                given.flatMap(
                        it -> it instanceof Mapping build ? build.get(DIRECTORY) : Optional.of(it));
        if (!(named.orElse(null) instanceof Scalar(var place, var text, var type))
                || type == Yaml.Type.REFUSED
                || type == Yaml.Type.NULL) {
            return program;
        }
        var refused = program.with(PROJECT, new Scalar(place, text, Yaml.Type.REFUSED));
        var resolved =
                directory(place, text)
                        .map(it -> new Scalar(place, "" + it, Yaml.Type.TEXT))
                        .<Yaml>map(it ->
                                given.get() instanceof Mapping build
                                        ? build.with(DIRECTORY, it)
                                        : it);
        var module =
                resolved.flatMap(it ->
                                new Binder(inputs.problems()).bind(Project.class, it, PROJECT))
                        .flatMap(project ->
                                built.computeIfAbsent(project, _ -> build(project, place)));
        if (module.isEmpty()) {
            return refused;
        }
        var filled = program.with(PROJECT, resolved.get());
        var mains = module.get().mainClasses();
        if (mains.size() == 1) {
            return filled.completed(MAIN, new Scalar(place, mains.getFirst(), Yaml.Type.TEXT));
        }
        if (inheritsMain || program.get(MAIN).isPresent()) {
            return filled;
        }
        inputs.problems()
                .add(
                        place,
                        mains.isEmpty()
                                ? "the project has no class with a main method; set main"
                                : "the project has several main classes; set main to one of "
                                        + Names.listed(mains));
        return refused;
    }

    private Optional<Path> directory(Place place, String text) {
        try {
            var directory =
                    ClassPath.inFull(Path.of(text), inputs.beside(place).orElse(Path.of("")));
            if (Files.isDirectory(directory)) {
                return Optional.of(directory);
            }
            inputs.problems()
                    .add(place, "no such directory: " + directory + ClassPath.hint(directory));
        } catch (InvalidPathException _) {
            inputs.problems().add(place, "'" + text + "' is not a valid directory name");
        }
        return Optional.empty();
    }

    private Optional<ProjectModule> build(Project project, Place place) {
        try {
            MavenCommand.searchFrom(Path.of(project.directory()));
            return Optional.of(new ProjectModules(project).module(inputs.remarks()));
        } catch (IllegalArgumentException e) {
            inputs.problems().add(place, e.getMessage());
            return Optional.empty();
        }
    }
}
