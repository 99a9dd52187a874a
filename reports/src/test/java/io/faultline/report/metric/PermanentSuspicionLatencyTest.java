package io.faultline.report.metric;

import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.failed;
import static io.faultline.report.TraceBuilder.healed;
import static io.faultline.report.TraceBuilder.suspected;
import static io.faultline.report.TraceBuilder.trusted;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.ActionTaken;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.ReportKind;
import io.faultline.model.observation.Observed.Reported;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

/// An outage is detected with the suspicion that is not withdrawn any more.
class PermanentSuspicionLatencyTest {

    private static final PartitionDown CRASH = new PartitionDown(P1, DownCause.CRASHED);
    private static final PartitionUp SHARD_UP = new PartitionUp(P1);

    /// A late heartbeat has the first suspicion withdrawn.
    @Test
    void suspicionsThatAreWithdrawnDuringTheOutageDoNotCount() {
        var trace =
                new TraceBuilder()
                        .at(100, CRASH)
                        .at(500, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(1400, trusted(P1))
                        .at(2500, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(4000, SHARD_UP)
                        .at(4100, trusted(P1))
                        .build();

        assertThat(sortedSampleMillis(Metrics.PERMANENT_SUSPICION_LATENCY, trace))
                .containsExactly(2400L);
        assertThat(sortedSampleMillis(Metrics.SUSPICION_LATENCY, trace))
                .containsExactly(400L, 2400L);
    }

    @Test
    void anOutageThatEndsWithoutAnActiveSuspicionYieldsNoSample() {
        var trace =
                new TraceBuilder()
                        .at(100, CRASH)
                        .at(500, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(600, trusted(P1))
                        .at(900, SHARD_UP)
                        .at(1500, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .build();

        assertThat(sortedSampleMillis(Metrics.PERMANENT_SUSPICION_LATENCY, trace)).isEmpty();
    }

    @Test
    void aShardSuspectedBeforeItsCrashHasZeroLatency() {
        var trace =
                new TraceBuilder()
                        .at(100, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(300, CRASH)
                        .at(900, SHARD_UP)
                        .build();

        assertThat(sortedSampleMillis(Metrics.PERMANENT_SUSPICION_LATENCY, trace))
                .containsExactly(0L);
        assertThat(sortedSampleMillis(Metrics.SUSPICION_LATENCY, trace)).isEmpty();
    }

    /// An old heartbeat only deceives the coordinator. A partition that the coordinator has
    /// restored itself has to be detected anew.
    @Test
    void aLateHeartbeatDoesNotRestartTheMeasurementButAnOperatorRestoreDoes() {
        var trace =
                new TraceBuilder()
                        .at(100, CRASH)
                        .at(500, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(700, failed(P1, StatusReason.HEARTBEAT_MISS))
                        .at(1000, healed(P1, StatusReason.HEARD))
                        .at(1300, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .at(1500, failed(P1, StatusReason.HEARTBEAT_MISS))
                        .at(2000, healed(P1, StatusReason.OPERATOR))
                        .at(2300, suspected(P1, StatusReason.HEARTBEAT_MISS))
                        .build();

        assertThat(sortedSampleMillis(Metrics.PERMANENT_SUSPICION_LATENCY, trace))
                .containsExactly(300L, 1200L);
    }

    @Test
    void aScriptedFailureReportCountsAsARealFault() {
        var trace =
                new TraceBuilder()
                        .at(
                                100,
                                new ActionTaken(0, "report", ""),
                                new Reported(P1, ReportKind.BARRIER_TIMEOUT, 1))
                        .at(400, suspected(P1, StatusReason.BARRIER_TIMEOUT))
                        .at(900, trusted(P1))
                        .build();

        assertThat(sortedSampleMillis(Metrics.PERMANENT_SUSPICION_LATENCY, trace))
                .containsExactly(300L);
    }

    /// All samples, in order of length.
    private static List<Long> sortedSampleMillis(Metric latency, Trace trace) {
        var samples = (Samples) latency.of(trace);
        return LongStream.rangeClosed(1, samples.count())
                .mapToObj(i -> samples.percentile(100.0 * i / samples.count()) / 1_000_000)
                .toList();
    }
}
