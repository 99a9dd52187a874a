package io.faultline.scenario;

import io.faultline.scenario.program.ClassPath;
import io.faultline.scenario.program.OwnCode;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A jar, directory or source file of the user's that the runs of a scenario depend on.
///
/// @param role what it is to the scenario
/// @param place an absolute path
public record ProgramInput(String role, Path place) {

    public ProgramInput {
        place = place.toAbsolutePath().normalize();
    }

    /// Those of a scenario, and the custom classes that this thread finds.
    public static Stream<ProgramInput> of(Scenario scenario) {
        return Stream.concat(
                classes(OwnCode.places().stream().map(Path::of).toList()),
                scenario.programs().stream().flatMap(Programs::inputs));
    }

    static Stream<ProgramInput> classes(List<Path> places) {
        return new ClassPath(places)
                .withManifests().stream().map(it -> new ProgramInput("classes", it));
    }
}
