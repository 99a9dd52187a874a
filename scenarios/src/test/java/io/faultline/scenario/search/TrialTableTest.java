package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.Judge;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.guidance.CallCoverage;
import io.faultline.scenario.guidance.EpisodeResults;
import io.faultline.scenario.guidance.EpisodeResults.Attempt;
import io.faultline.scenario.guidance.EpisodeResults.Outcome;
import io.faultline.scenario.guidance.Route;
import io.faultline.scenario.guidance.Trial;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the summary of a guided search says about its trials.
class TrialTableTest {

    private final CallCoverage coverage =
            new CallCoverage(
                    new ScenarioParser(Judge.VOCABULARY)
                            .parse(
                                    new Source(
                                            "it.yaml",
                                            """
                                            apiVersion: faultline/v2
                                            name: it
                                            programs:
                                              a: { main: App, files: { id: 1 } }
                                              b: { like: a, files: { id: 2 } }
                                              c: { like: a, arguments: [worker] }
                                            phases: { chaos: 5s }
                                            swarm: { kinds: [kill] }
                                            """),
                                    Map.of()),
                    List.of());

    private List<String> linesAfterRestart(long seed, Outcome outcome, Optional<String> stall) {
        var attempt =
                new Attempt(
                        new Trial(Trial.Action.RESTART, new Route("b", "b", "")),
                        outcome,
                        false,
                        stall);
        coverage.add(
                seed, new EpisodeResults(List.of(), List.of(attempt), List.of(), Optional.empty()));
        return new TrialTable(coverage.rows(), Optional.empty()).terminalLines();
    }

    @Test
    void programsThatDifferOnlyInTheirFilesShareTheirTrials() {
        assertThat(linesAfterRestart(1, Outcome.HELD, Optional.empty()))
                .containsExactly("restarts       a/b held, c not tried");
    }

    @Test
    void aStallOutweighsASuccessButNotAViolation() {
        linesAfterRestart(1, Outcome.HELD, Optional.of("b opened no port again"));

        assertThat(linesAfterRestart(2, Outcome.HELD, Optional.empty()))
                .containsExactly(
                        "restarts       a/b stalled (seed 1), c not tried",
                        "stalled        seed 1, after the restart of a/b: b opened no port again");
        assertThat(linesAfterRestart(3, Outcome.VIOLATED, Optional.empty()))
                .containsExactly("restarts       a/b violated (seed 3), c not tried");
    }
}
