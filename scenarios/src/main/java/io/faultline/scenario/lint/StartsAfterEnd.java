package io.faultline.scenario.lint;

import io.faultline.model.Definition;
import io.faultline.scenario.ParsedScenario;
import io.faultline.scenario.lint.Contradiction.Setting;

import java.time.Duration;
import java.util.stream.Stream;

/// Lint rule that flags a program that is scheduled to start after the run ends, and so never runs.
@Definition("every program starts before the run ends")
public record StartsAfterEnd() implements LintRule {

    private static final Duration TIME_TO_RUN = Duration.ofSeconds(30);

    @Override
    public Stream<Contradiction> check(ParsedScenario written) {
        return written.scenario().programs().stream()
                .flatMap(programs -> programs.programs().keySet().stream())
                .flatMap(name -> check(written, name));
    }

    private Stream<Contradiction> check(ParsedScenario written, String name) {
        var scenario = written.scenario();
        return scenario.programs().orElseThrow().lateStart(name, scenario.phases()).stream()
                .flatMap(reason ->
                        broken(
                                name + " never starts",
                                reason,
                                Remedy.atLeast(
                                        "phases.quiet",
                                        scenario.programs()
                                                .orElseThrow()
                                                .starts(name)
                                                .orElseThrow()
                                                .minus(scenario.phases().chaos())
                                                .plus(TIME_TO_RUN)),
                                Setting.of(written, "programs." + name + ".starts")));
    }
}
