package io.faultline.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.model.Probability;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.SuspicionPolicy;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.EntitiesRestored;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.script.OperatorRetry;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

/// A partition comes back in part, or part by part.
class ScopeTest {

    private static final PartitionId P0 = new PartitionId(0);
    private static final Scope ROLLING = new Rolling(200, Duration.ZERO);
    private static final Scope PARTIAL = new Partial(new Probability(0.4));

    private static Settings settings(Scope scope) {
        return Settings.of(5)
                .suspicion("policy", SuspicionPolicy.COUNTING)
                .recovery("scope", scope);
    }

    /// How long each entity of P0 is out of service, in milliseconds, for all together.
    private static double downtimeMillis(Scope scope) {
        var run = new TestRun(settings(scope)).twoReports(0, 0).until(1000);
        double sum = 0;
        for (var entry : run.trace()) {
            double millis = entry.time().nanos() / 1e6;
            if (entry.what() instanceof EntitiesRestored restored) {
                sum += restored.entities() * millis;
            } else if (scope instanceof Whole
                    && entry.what() instanceof AttemptFinished finished
                    && finished.succeeded()) {
                sum += 1000 * millis;
            }
        }
        return sum;
    }

    @Test
    void aRollingRecoveryHasLessEntityDowntimeThanAWholeShardRecovery() {
        assertThat(downtimeMillis(ROLLING)).isEqualTo(155_000);
        assertThat(downtimeMillis(new Whole())).isEqualTo(225_000);
    }

    @Test
    void aPartlyRecoveredShardRejectsOperationsOnUnrestoredEntities() {
        var model = settings(PARTIAL).with(Settings.workload(200, Settings.millis(0.1)));
        var run = new TestRun(model, 1).twoReports(0, 0).until(10_000);
        long done = countForP0(run, OperationCompleted.class);
        long refused = countForP0(run, OperationRejected.class);
        assertThat((double) done / (done + refused)).isBetween(0.35, 0.45);
    }

    private static long countForP0(TestRun run, Class<?> kind) {
        return run.trace().stream()
                .filter(it -> it.time().nanos() > 1e9 && kind.isInstance(it.what()))
                .filter(it -> it.what().toString().contains("partition=" + P0))
                .count();
    }

    @Test
    void anOperatorRetryRestoresTheRemainingEntities() {
        var run =
                new TestRun(settings(PARTIAL))
                        .twoReports(0, 0)
                        .at(1000, new OperatorRetry(P0))
                        .at(2000, new OperatorRetry(P0))
                        .until(3000);
        assertThat(run.brief(EntitiesRestored.class))
                .containsExactly(
                        "120 EntitiesRestored P0 400 600", "1155 EntitiesRestored P0 600 0");
    }

    /// Clients meet five short pauses in place of a long one, and a node that is up after the
    /// first.
    @Test
    void operationsResumeBetweenTheBatchesOfARollingRecovery() {
        var gap = new Rolling(200, Duration.ofSeconds(1));
        var model = settings(gap).with(Settings.workload(200, Settings.millis(0.1)));
        var crash = new Crash(List.of(), Selector.of(new NodeId("n0")));
        var run = new TestRun(model, 1).at(0, crash).twoReports(1000, 0).until(10_000);
        assertThat(run.brief(Paused.class))
                .containsExactly(
                        "1000 Paused", "2085 Paused", "3120 Paused", "4155 Paused", "5190 Paused");
        assertThat(run.trace().all(Resumed.class))
                .allSatisfy(
                        resumed -> assertThat(resumed.paused()).isLessThan(Duration.ofMillis(90)));
        assertThat(run.brief(StatusChanged.class)).last().asString().startsWith("5225 ");
        assertThat(run.trace().stream())
                .anyMatch(it ->
                        it.time().nanos() < 2e9
                                && it.what() instanceof OperationCompleted done
                                && done.partition().equals(P0));
    }

    @Test
    void aScopeIsRejectedForAStrategyThatMovesNoEntities() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> settings(ROLLING).recovery("strategy", new Noop(Settings.millis(1))))
                .withMessageContaining(
                        "recovery.scope must not be combined with migration; it applies only to"
                                + " strategies that move entities");
    }
}
