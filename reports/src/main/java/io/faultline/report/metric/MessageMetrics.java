package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.model.observation.EntityObserved.Received;
import io.faultline.model.observation.EntityObserved.ResponseReceived;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.SocketObserved.MessagesArrived;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Computes the count and the delay of messages that the simulated network delivered. For real
/// programs, the trace aggregates each second of traffic between two nodes into one observation.
final class MessageMetrics {

    private MessageMetrics() {}

    static Supplier<Tally> countDelivered(TagFilter filter) {
        var count = new long[1];
        onDelivery(filter, (many, _) -> count[0] += many);
        OmittedTraffic.in(filter.trace()).ifPresent(it -> count[0] += it.deliveries());
        return () -> new Tally(count[0]);
    }

    /// Samples message delays. Each aggregated message counts with the mean delay of its second.
    static Supplier<Samples> measureDelays(TagFilter filter) {
        var samples = new Samples();
        onDelivery(
                filter,
                (many, delay) -> {
                    for (int i = 0; i < many; i++) {
                        samples.add(delay.toNanos());
                    }
                });
        OmittedTraffic.in(filter.trace()).ifPresent(it -> it.addDelaysTo(samples));
        return () -> samples;
    }

    private static void onDelivery(TagFilter filter, BiConsumer<Integer, Duration> reader) {
        var course = filter.course();
        course.on(MessageDelivered.class)
                .then((entry, it) -> {
                    if (filter.takes(entry, it.message(), it.from(), it.to())) {
                        reader.accept(1, it.delay());
                    }
                });
        BiConsumer<Trace.Entry, Received> ofEntities =
                (entry, it) -> {
                    if (!it.from().equals(entry.actor())
                            && filter.takes(
                                    entry,
                                    MessageKind.OWN,
                                    new NodeId(it.from()),
                                    new NodeId(entry.actor()))) {
                        reader.accept(1, it.delay());
                    }
                };
        course.on(MessageReceived.class).then(ofEntities::accept);
        course.on(ResponseReceived.class).then(ofEntities::accept);
        course.on(MessagesArrived.class)
                .then((entry, it) -> {
                    if (filter.takes(entry, it.message(), it.from(), it.to())) {
                        reader.accept(it.count(), it.delay());
                    }
                });
    }
}
