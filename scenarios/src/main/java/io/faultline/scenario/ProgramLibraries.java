package io.faultline.scenario;

import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml.Mapping;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The libraries that only programs need, which the artifact `faultline-entities` leaves out.
final class ProgramLibraries {
    private static final List<String> PROGRAM_KEYS = List.of("programs", "compose");

    /// False if a build excludes only one of them, because not every program needs both.
    private static final boolean ARE_MISSING =
            Stream.of("com/jayway/jsonpath/JsonPath.class", "com/github/luben/zstd/Zstd.class")
                    .map(ProgramLibraries.class.getClassLoader()::getResource)
                    .allMatch(Objects::isNull);

    private ProgramLibraries() {}

    /// @throws ScenarioException if the scenario has programs and their libraries are missing
    static void requireFor(Mapping scenario, Problems problems) {
        if (!ARE_MISSING) {
            return;
        }
        for (var key : PROGRAM_KEYS) {
            var programs = scenario.get(key);
            if (programs.isPresent()) {
                problems.add(
                        programs.get().place(),
                        "programs need libraries that the dependency faultline-entities leaves out;"
                                + " replace it with io.faultline:faultline-scenarios");
                throw ScenarioException.invalid(problems);
            }
        }
    }
}
