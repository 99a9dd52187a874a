package io.faultline.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.Turn;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.observation.Observed.PauseTimedOut;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.Quiesced;
import io.faultline.model.observation.Observed.QuorumJudged;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.script.Confirm;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Two controllers hold a mandate each: the coordinator that of term 1, and Deputy that of term 2.
class TwoControllersTest {

    /// Another controller, which takes a mandate in the course of the run.
    private record DeputySettings(Duration takes) implements Part {
        @Override
        public void install(PartContext context) {
            var deputy = context.controller("Deputy", new NodeId("n4"));
            context.add(deputy);
            context.onStart(() ->
                    Kronos.after(
                            takes.toNanos(),
                            Turn.DELIVERY.ofNobody(),
                            () -> deputy.takeMandate(2)));
        }
    }

    private static TestRun runWithDeputyAppointedAt(long millis) {
        return new TestRun(Settings.of(5), new DeputySettings(Duration.ofMillis(millis)));
    }

    private static Confirm confirmFailure(int rank, String... by) {
        return new Confirm(TestRun.partitions(rank), Stream.of(by).findFirst());
    }

    /// What a controller observed, or one of its recoveries.
    private static List<String> observedBy(
            TestRun run, String controller, Class<? extends Observed> kind) {
        return run.trace().stream()
                .filter(entry -> Recovery.controllerOf(entry.actor()).equals(controller))
                .filter(entry -> kind.isInstance(entry.what()))
                .map(TwoControllersTest::describe)
                .toList();
    }

    private static String describe(Trace.Entry entry) {
        long millis = entry.time().nanos() / 1_000_000;
        return switch ((Observed) entry.what()) {
            case StatusChanged(var partition, _, var to, _) -> millis + " " + partition + " " + to;
            case QuorumJudged(var partition, _, var active, _, _) ->
                    millis + " " + partition + " " + active;
            case PhaseEntered(var partition, var phase, _) ->
                    millis + " " + partition + " " + phase;
            default -> String.valueOf(millis);
        };
    }

    @Test
    void eachControllerHasItsOwnViewAndRecoveries() {
        var run =
                runWithDeputyAppointedAt(0)
                        .at(1000, confirmFailure(1))
                        .at(1100, confirmFailure(3, "Deputy"))
                        .until(3000);
        assertThat(observedBy(run, "coordinator", StatusChanged.class))
                .containsExactly("1000 P1 SUSPECTED", "1000 P1 FAILED", "1225 P1 HEALTHY");
        assertThat(observedBy(run, "Deputy", StatusChanged.class))
                .containsExactly("1100 P3 SUSPECTED", "1100 P3 FAILED", "1325 P3 HEALTHY");
        assertThat(observedBy(run, "coordinator", QuorumJudged.class)).containsExactly("1000 P1 4");
        assertThat(observedBy(run, "Deputy", QuorumJudged.class)).containsExactly("1100 P3 4");
        assertThat(observedBy(run, "coordinator", PhaseEntered.class))
                .hasSize(5)
                .allMatch(line -> line.contains("P1"));
        assertThat(observedBy(run, "Deputy", PhaseEntered.class))
                .hasSize(5)
                .allMatch(line -> line.contains("P3"));
    }

    @Test
    void theTraceRecordsTheStartOfATermOnlyForAnAdditionalController() {
        assertThat(runWithDeputyAppointedAt(700).until(1000).brief(MandateTaken.class))
                .containsExactly("700 MandateTaken Deputy 2");
        assertThat(new TestRun(Settings.of(5)).until(1000).count(MandateTaken.class)).isZero();
    }

    @Test
    void aControllerStartsRecoveriesOnlyOnceItsTermBegins() {
        var run = runWithDeputyAppointedAt(2000).at(1000, confirmFailure(3, "Deputy")).until(4000);
        assertThat(observedBy(run, "Deputy", QuorumJudged.class))
                .containsExactly("1000 P3 4", "2000 P3 4");
        assertThat(observedBy(run, "Deputy", PhaseEntered.class))
                .first()
                .isEqualTo("2000 P3 DETECTING");
    }

    /// The coordinator does not know that its term is over.
    @Test
    void shardsIgnorePauseRequestsFromAStaleTerm() {
        var run =
                runWithDeputyAppointedAt(0)
                        .at(1000, confirmFailure(1))
                        .at(2000, confirmFailure(3, "Deputy"))
                        .at(3000, confirmFailure(1))
                        .until(9000);
        assertThat(observedBy(run, "coordinator", Quiesced.class)).containsExactly("1000");
        assertThat(observedBy(run, "Deputy", Quiesced.class)).containsExactly("2000");
        assertThat(observedBy(run, "coordinator", PauseTimedOut.class)).containsExactly("8000");
    }

    @Test
    void appointingAControllerThatAlreadyLeadsFails() {
        var run = new TestRun(Settings.of(5));
        assertThatIllegalStateException()
                .isThrownBy(() -> run.world().coordinator().appoint(2))
                .withMessage("coordinator is already the leader in term 1");
    }

    @Test
    void theActorNameOfARecoveryIdentifiesItsController() {
        assertThat(List.of("recovery of P1", "recovery of P1 by Deputy", "Deputy", "barrier"))
                .extracting(Recovery::controllerOf)
                .containsExactly("coordinator", "Deputy", "Deputy", "barrier");
        var run = runWithDeputyAppointedAt(0).at(1000, confirmFailure(3, "Deputy")).until(2000);
        assertThat(run.trace().stream().map(Trace.Entry::actor))
                .contains("recovery of P3 by Deputy")
                .doesNotContain("recovery of P3");
    }
}
