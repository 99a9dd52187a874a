package io.faultline.model.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Pause;
import io.faultline.model.fault.Selector;
import io.faultline.model.member.HealthChecks.Path;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeRestarted;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Nodes are asked every ten seconds, and have one second for the answer.
class HealthChecksTest {

    private static final Selector N1 = Selector.of(new NodeId("n1"));

    private static HealthChecks checks(Path path) {
        return new HealthChecks(
                path,
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                3,
                Duration.ofSeconds(5),
                Duration.ZERO);
    }

    private static TestRun run(Path path) {
        return new TestRun(Settings.of(3).protocol("healthChecks", Optional.of(checks(path))));
    }

    @ParameterizedTest
    @EnumSource(Path.class)
    void aNodeThatFailsThreeHealthChecksIsKilledAndRestarted(Path path) {
        var run = run(path).during(5_000, 33_000, new Pause(N1)).until(90_000);

        assertThat(run.brief(NodeCrashed.class, NodeRestarted.class))
                .containsExactly("31000 NodeCrashed n1", "36000 NodeRestarted n1 2");
    }

    @ParameterizedTest
    @EnumSource(Path.class)
    void aTimelyResponseResetsTheFailureCount(Path path) {
        var run =
                run(path)
                        .during(5_000, 25_000, new Pause(N1))
                        .during(35_000, 55_000, new Pause(N1))
                        .until(90_000);

        assertThat(run.brief(NodeCrashed.class)).isEmpty();
    }

    @Test
    void aCrashedNodeIsRestarted() {
        var run = run(Path.QUEUE).at(5_000, new Crash(List.of(), N1)).until(90_000);

        assertThat(run.brief(NodeCrashed.class, NodeRestarted.class))
                .containsExactly("5000 NodeCrashed n1", "36000 NodeRestarted n1 2");
    }

    @Test
    void aPeriodOrFailureLimitOfZeroIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new HealthChecks(
                                Path.QUEUE,
                                Duration.ZERO,
                                Duration.ofSeconds(1),
                                3,
                                Duration.ofSeconds(1),
                                Duration.ZERO))
                .withMessage("period must be longer than 0; got 0.000s");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new HealthChecks(
                                Path.QUEUE,
                                Duration.ofSeconds(1),
                                Duration.ofSeconds(1),
                                0,
                                Duration.ofSeconds(1),
                                Duration.ZERO))
                .withMessage("failures must be at least 1; got 0");
    }
}
