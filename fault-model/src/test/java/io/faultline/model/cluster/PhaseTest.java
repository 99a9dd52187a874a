package io.faultline.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Trace;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.MessageDelivered;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Ten nodes with three partitions each send heartbeats every 500 ms.
class PhaseTest {

    /// When the heartbeats of each node come, after the beginning of a period.
    private static SortedMap<NodeId, TreeSet<Long>> heartbeatOffsets(boolean inStep) {
        var settings =
                Settings.of(30)
                        .topology("nodes", Optional.of(10), "inStep", inStep)
                        .withHeartbeats();
        var beats = new TreeMap<NodeId, TreeSet<Long>>();
        for (Trace.Entry entry : new TestRun(settings, 3).until(10_000).trace()) {
            if (entry.what() instanceof MessageDelivered(var kind, var from, _, _)
                    && kind == MessageKind.HEARTBEAT) {
                beats.computeIfAbsent(from, _ -> new TreeSet<>())
                        .add(entry.time().nanos() % 500_000_000);
            }
        }
        return beats;
    }

    @Test
    void eachNodeSendsHeartbeatsAtADifferentOffset() {
        var beats = heartbeatOffsets(false);
        assertThat(beats).hasSize(10);
        assertThat(beats.values()).allMatch(times -> times.size() == 1);
        assertThat(beats.values().stream().map(TreeSet::first).distinct()).hasSize(10);
    }

    @Test
    void synchronisedNodesSendHeartbeatsSimultaneously() {
        assertThat(heartbeatOffsets(true).values()).containsOnly(new TreeSet<>(Set.of(0L)));
    }
}
