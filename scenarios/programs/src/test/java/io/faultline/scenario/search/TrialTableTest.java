package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.RecordCopier;
import io.faultline.model.history.BrokerMessage;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.scenario.Judge;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.guidance.CallCoverage;
import io.faultline.scenario.guidance.CallCoverage.Cell;
import io.faultline.scenario.guidance.CallCoverage.Status;
import io.faultline.scenario.guidance.EpisodePlanner;
import io.faultline.scenario.guidance.EpisodeResults;
import io.faultline.scenario.guidance.EpisodeResults.Attempt;
import io.faultline.scenario.guidance.EpisodeResults.Outcome;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;
import io.faultline.scenario.guidance.Route;
import io.faultline.scenario.guidance.Trial;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                                            swarm: { kinds: [kill, error-reply] }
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

    private void addCalls(Attempt... attempts) {
        var calls =
                List.of(
                        new SeenCall(
                                new Route("a", "c", "BEGIN"),
                                Access.READ,
                                9,
                                true,
                                Optional.empty()),
                        new SeenCall(
                                new Route("a", "c", "INSERT"),
                                Access.WRITE,
                                9,
                                true,
                                Optional.empty()),
                        new SeenCall(
                                new Route("a", "c", "SELECT FROM b"),
                                Access.READ,
                                0,
                                false,
                                Optional.empty()));
        coverage.add(1, new EpisodeResults(calls, List.of(attempts), List.of(), Optional.empty()));
    }

    private static Attempt killAt(String call, Outcome outcome) {
        return new Attempt(new Trial(Trial.Action.KILL_CALLER, new Route("a", "c", call)), outcome);
    }

    @Test
    void theCallOfADriverIsFoldedUntilAFaultAtItFails() {
        addCalls(killAt("BEGIN", Outcome.HELD));
        assertThat(new TrialTable(coverage.rows(), Optional.empty()).terminalLines())
                .noneMatch(it -> it.endsWith("BEGIN"))
                .endsWith("  and 1 call of drivers and of start-up in summary.html");
        addCalls(killAt("BEGIN", Outcome.VIOLATED));
        assertThat(new TrialTable(coverage.rows(), Optional.empty()).terminalLines())
                .anyMatch(it -> it.endsWith("BEGIN"));
    }

    @Test
    void theEstimateFollowsTheObservedRateAndLeavesOutTheCallsThatNoSeedCanStrike() {
        addCalls(killAt("BEGIN", Outcome.HELD));
        var share = TriedShare.of(coverage.rows(), 7, EpisodePlanner.remainderOf(coverage));
        assertThat(share.orElseThrow().describeWithRest())
                .isEqualTo(
                        "1 of 3 faults at calls tried; at this rate, 1 more would take about 7 more"
                                + " seeds; for 1, the call did not come during chaos");
    }

    private List<Cell> cellsAfter(BrokerMessage.Role role, Trial.Action action, Outcome outcome) {
        var route = new Route("a", "c", "message");
        var call =
                RecordCopier.in(
                        new SeenCall(route, Access.WRITE, 9, true, Optional.empty()),
                        "message",
                        Optional.of(new BrokerMessage(role, false)));
        var attempt = new Attempt(new Trial(action, route), outcome);
        coverage.add(
                1,
                new EpisodeResults(List.of(call), List.of(attempt), List.of(), Optional.empty()));
        return coverage.rows().stream()
                .filter(it -> !it.call().isEmpty())
                .flatMap(it -> it.cells().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"HELD, HELD", "VIOLATED, VIOLATED", "UNDECIDED, INCONCLUSIVE"})
    void aKillAtAnAcknowledgementHasHeldOnlyOnBothSidesOfIt(Outcome second, Status status) {
        var role = BrokerMessage.Role.ACKNOWLEDGEMENT;

        assertThat(cellsAfter(role, Trial.Action.KILL_CALLER, Outcome.HELD))
                .map(Cell::status)
                .containsExactly(Status.NOT_TRIED);
        assertThat(EpisodePlanner.remainderOf(coverage).trials()).isOne();
        assertThat(cellsAfter(role, Trial.Action.KILL_CONSUMER, second))
                .map(Cell::status)
                .containsExactly(status);
    }

    @Test
    void theKillOfAConsumerAtADeliveryIsACrashOfTheCallee() {
        assertThat(
                        cellsAfter(
                                BrokerMessage.Role.DELIVERY,
                                Trial.Action.KILL_CONSUMER,
                                Outcome.VIOLATED))
                .filteredOn(Cell::status, Status.VIOLATED)
                .map(Cell::fault)
                .containsExactly(Trial.Action.CRASH_CALLEE);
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

    @ParameterizedTest
    @CsvSource({"HELD, HELD", "VIOLATED, VIOLATED", "UNDECIDED, INCONCLUSIVE"})
    void theSummarySaysThatErrorsWereBriefUntilLongOnesDecideTheirCell(
            Outcome outcome, Status status) {
        var route = new Route("a", "c", "GET /status");
        var calls = List.of(new SeenCall(route, Access.READ, 9, true, Optional.empty()));
        var brief = new Attempt(new Trial(Trial.Action.ERROR_BEFORE, route), Outcome.HELD);
        coverage.add(1, new EpisodeResults(calls, List.of(brief), List.of(), Optional.empty()));
        var share = TriedShare.of(coverage.rows(), 1, EpisodePlanner.remainderOf(coverage));
        assertThat(share.orElseThrow().describeWithRest())
                .endsWith("at 1 call, 'error before' has only been brief");

        var longer = new Attempt(new Trial(Trial.Action.LONG_ERRORS, route), outcome);
        coverage.add(4, new EpisodeResults(calls, List.of(longer), List.of(), Optional.empty()));
        assertThat(coverage.rows().stream().flatMap(it -> it.cells().stream()))
                .filteredOn(Cell::fault, Trial.Action.ERROR_BEFORE)
                .map(Cell::status)
                .containsExactly(status);
    }
}
