package io.faultline.model.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.TestRun;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.DropCause;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultInjected.FaultScope;
import io.faultline.model.observation.Observed.FaultInjected.Strength;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.model.observation.Observed.NodeStopped;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;

/// What a kind says of itself is what it does.
class ImpactCategoryTest {

    @ParameterizedTest
    @MethodSource("io.faultline.model.fault.EveryFaultTest#examples")
    void theDeclaredImpactOfEachFaultMatchesItsEffect(Fault fault) {
        var run = EveryFaultTest.busy(1).during(5000, 25_000, fault).until(24_000);
        var struck = run.trace().all(FaultInjected.class).findFirst().orElseThrow();

        assertThat(ImpactCategory.LOSS.isCausedBy(struck))
                .as("loses messages")
                .isEqualTo(
                        fault instanceof Flapping // by isolation, which is not the example
                                || run.trace()
                                        .all(MessageDropped.class)
                                        .anyMatch(lost -> lost.cause() != DropCause.RECEIVER_DOWN));
        assertThat(ImpactCategory.STOP.isCausedBy(struck))
                .as("stops nodes")
                .isEqualTo(run.count(NodeStopped.class) > 0);
        assertThat(
                        ImpactCategory.CLOCK_STEP.isCausedBy(struck)
                                || ImpactCategory.CLOCK_RATE.isCausedBy(struck))
                .as("changes clocks")
                .isEqualTo(
                        !nodeClockStates(run)
                                .equals(nodeClockStates(EveryFaultTest.busy(1).until(0))));
        if (ImpactCategory.DELAY.isCausedBy(struck)) {
            assertThat(run.trace().all(MessageDelivered.class))
                    .anyMatch(late -> late.delay().compareTo(EveryFaultTest.LATENCY) > 0);
        }
        if (ImpactCategory.FAILED_RECOVERY.isCausedBy(struck)) {
            assertThat(run.trace().all(AttemptFinished.class))
                    .anyMatch(attempt -> !attempt.succeeded());
        }
    }

    private static List<String> nodeClockStates(TestRun run) {
        return run.world().nodes().stream().map(node -> node.clock().toString()).toList();
    }

    @Test
    void aCustomFaultHasNoImpactCategory() {
        var own =
                new FaultInjected(
                        0,
                        "cut-cable",
                        "CutCable[]",
                        List.of(),
                        1,
                        "",
                        FaultScope.UNKNOWN,
                        List.of(),
                        Strength.UNRATED);
        assertThat(ImpactCategory.of(own)).isEmpty();
        assertThat(ImpactCategory.values()).noneMatch(impact -> impact.isCausedBy(own));
    }
}
