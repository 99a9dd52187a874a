package io.faultline.model.runtime.net;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.network.Envelope;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.SocketObserved.MessagesArrived;

import java.time.Duration;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/// Accumulates the count and latency of the packets that a node receives, by kind and sender, so
/// that the trace gets one summary per second instead of one event per packet.
final class PacketSummary {

    private final NodeId node;
    private final SortedMap<Way, Sum> sums = new TreeMap<>(Way.ORDER);

    private record Way(MessageKind kind, int index, NodeId from) {
        private static final Comparator<Way> ORDER =
                Comparator.comparing(Way::kind).thenComparingInt(Way::index);
    }

    private static final class Sum {
        private int count;
        private long nanos;
    }

    PacketSummary(NodeId node) {
        this.node = node;
    }

    /// Counts a packet, and returns whether it is the first since the last summary.
    boolean add(Envelope envelope) {
        boolean isFirst = sums.isEmpty();
        var from = envelope.from();
        var way = new Way(envelope.message().kind(), from.index(), from.id());
        var sum = sums.computeIfAbsent(way, _ -> new Sum());
        sum.count++;
        sum.nanos += Kronos.currentTime() - envelope.sentAt();
        return isFirst;
    }

    void observe() {
        sums.forEach((way, sum) ->
                Kronos.observe(
                        new MessagesArrived(
                                way.kind(),
                                way.from(),
                                node,
                                sum.count,
                                Duration.ofNanos(sum.nanos / sum.count))));
        sums.clear();
    }
}
