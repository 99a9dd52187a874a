package io.faultline.scenario.tune;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.report.TraceBuilder;
import io.faultline.report.metric.Samples;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.stream.LongStream;

class SilencesTest {

    private static final NodeId NODE = new NodeId("n1");
    private static final MessageDelivered HEARTBEAT = heartbeatOf(NODE);

    private static MessageDelivered heartbeatOf(NodeId node) {
        return new MessageDelivered(MessageKind.HEARTBEAT, node, new NodeId("n0"), Duration.ZERO);
    }

    private static void assertSilences(TraceBuilder trace, long... seconds) {
        assertThat(Silences.in(trace.build(), Duration.ofSeconds(1)).counts())
                .isEqualTo(
                        Samples.of(LongStream.of(seconds).map(it -> it * 1_000_000_000).toArray())
                                .counts());
    }

    @Test
    void aSilenceIsNotEndedByTheHeartbeatOfAnotherNode() {
        assertSilences(
                new TraceBuilder()
                        .at(1000, HEARTBEAT)
                        .at(2000, HEARTBEAT)
                        .at(3000, heartbeatOf(new NodeId("n2")))
                        .at(6000, HEARTBEAT),
                1,
                4);
    }

    @Test
    void aBurstOfHeartbeatsAfterAPauseEndsOneSilence() {
        assertSilences(
                new TraceBuilder().at(1000, HEARTBEAT).at(4000, HEARTBEAT).at(4001, HEARTBEAT), 3);
    }

    @Test
    void theSilenceOfACrashedNodeDoesNotCount() {
        assertSilences(
                new TraceBuilder()
                        .at(1000, HEARTBEAT)
                        .at(1500, new NodeCrashed(NODE))
                        .at(9000, HEARTBEAT)
                        .at(10_000, HEARTBEAT),
                1);
    }
}
