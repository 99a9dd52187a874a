package io.faultline.scenario.program;

import io.faultline.scenario.format.Inputs;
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

/// Builds the projects that one scenario names. A failed build is reported once, however many
/// programs use it.
final class ProjectSettings {

    private static final String PROJECT = "project";
    private static final String MAIN = "main";

    private final Inputs inputs;
    private final Map<Path, Optional<ProjectModule>> built = new HashMap<>(); // never iterated

    ProjectSettings(Inputs inputs) {
        this.inputs = inputs;
    }

    /// A program or version with the absolute path of its project, and with the project's main
    /// class unless it names one.
    ///
    /// @param inheritsMain whether it has a main class even if the project does not provide one
    Mapping fill(Mapping program, boolean inheritsMain) {
        if (!(program.get(PROJECT).orElse(null) instanceof Scalar(var place, var text, var type))
                || type == Yaml.Type.REFUSED
                || type == Yaml.Type.NULL) {
            return program;
        }
        var refused = program.with(PROJECT, new Scalar(place, text, Yaml.Type.REFUSED));
        var directory = directory(place, text);
        var module = directory.flatMap(it -> built.computeIfAbsent(it, _ -> build(it, place)));
        if (module.isEmpty()) {
            return refused;
        }
        var filled = program.with(PROJECT, new Scalar(place, "" + directory.get(), Yaml.Type.TEXT));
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

    private Optional<ProjectModule> build(Path directory, Place place) {
        try {
            MavenCommand.searchFrom(directory);
            return Optional.of(new Project(directory).module(inputs.remarks()));
        } catch (IllegalArgumentException e) {
            inputs.problems().add(place, e.getMessage());
            return Optional.empty();
        }
    }
}
