package io.faultline.model.runtime.net;

import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.history.DueRedeliveries;
import io.faultline.model.history.DueRedeliveries.Delivery;
import io.faultline.model.runtime.wire.ConsumerPolicy;
import io.faultline.model.runtime.wire.Destinations;
import io.faultline.model.runtime.wire.StreamMessage;
import io.faultline.model.runtime.wire.StreamMessage.Consumer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/// Keeps the [DueRedeliveries] of a run up to date. JetStream repeats a delivery after `AckWait`,
/// and an AMQP broker once it notices that the consumer is gone.
final class Redeliveries {
    /// Longer than a run goes on for a redelivery.
    private static final long MAX_OPEN_NANOS = Duration.ofMinutes(10).toNanos();

    private final Trace trace;
    private final Destinations destinations;
    private final ConsumerGroups groups = new ConsumerGroups(this::annotate);
    private final UnstoredAcknowledgements unstored = new UnstoredAcknowledgements(this::annotate);

    // Of JetStream. A message is in at most one of these.
    private final SequencedMap<Position, Open> unacknowledged = new LinkedHashMap<>();
    private final Map<Position, Delivery> due = new LinkedHashMap<>();

    /// Without its policy, only this shows that a consumer needs to. Looked up, never iterated.
    private final Set<Consumer> acknowledging = new HashSet<>();

    // Of AMQP: the latest delivery on each connection, and on those whose consumers have died.
    private final Map<BrokerCalls, Delivery> reserving = new LinkedHashMap<>();
    private final Map<BrokerCalls, Delivery> abandoned = new LinkedHashMap<>();

    private record Position(Consumer consumer, long sequence) {
        Position(StreamMessage message) {
            this(message.consumer(), message.sequence());
        }
    }

    private record Open(Delivery delivery, BrokerCalls connection) {}

    Redeliveries(Trace trace, Destinations destinations) {
        this.trace = trace;
        this.destinations = destinations;
    }

    ConsumerGroups groups() {
        return groups;
    }

    void onConnected(NodeId client, NodeId broker) {
        unstored.onConnected(client, broker);
    }

    private ConsumerPolicy policyOf(Consumer consumer) {
        return destinations.policyOf(consumer).orElse(ConsumerPolicy.ASSUMED);
    }

    /// @param canArrive false if the consumer's end of the connection is gone
    void onDelivery(
            StreamMessage message, Delivery delivery, BrokerCalls connection, boolean canArrive) {
        var position = new Position(message);
        unacknowledged.remove(position);
        if (message.deliveries() >= policyOf(message.consumer()).maxDeliveries()) {
            due.remove(position);
        } else if (canArrive) {
            due.remove(position);
            unacknowledged.put(position, new Open(delivery, connection));
        } else {
            due.putIfAbsent(position, delivery);
        }
        due.entrySet()
                .removeIf(it ->
                        it.getValue().call().to().equals(delivery.call().to())
                                && replaces(message.consumer(), it.getKey().consumer));
        annotate();
    }

    /// A restarted client does not return to its ephemeral consumer.
    private boolean replaces(Consumer later, Consumer earlier) {
        return !later.equals(earlier)
                && later.stream().equals(earlier.stream())
                && !policyOf(earlier).isDurable();
    }

    void onAcknowledgementSent(StreamMessage message) {
        if (acknowledging.add(message.consumer())) {
            annotate();
        }
    }

    /// The broker has read it.
    void onAcknowledged(StreamMessage message) {

        var position = new Position(message);
        var policy = policyOf(message.consumer());
        var open = unacknowledged.remove(position);
        var delivery = open == null ? due.get(position) : open.delivery;
        if (delivery != null) {
            unstored.add(delivery, policy.ackWait());
        }
        if (message.isRefused()) {
            if (delivery != null) {
                due.put(position, delivery);
            }
        } else if (policy.isCumulative()) {
            Predicate<Position> isCovered =
                    it ->
                            it.consumer.equals(message.consumer())
                                    && it.sequence <= message.sequence();
            unacknowledged.keySet().removeIf(isCovered);
            due.keySet().removeIf(isCovered);
        } else {
            due.remove(position);
        }
        annotate();
    }

    /// A delivery that no other consumer gets while its connection is open.
    void onReserved(Delivery delivery, BrokerCalls connection) {
        reserving.put(connection, delivery);
        unstored.add(delivery, Duration.ZERO);
    }

    /// The broker has read the acknowledgements of all such deliveries.
    void onReleased(BrokerCalls connection) {
        if (abandoned.remove(connection) != null) {
            annotate();
        }
    }

    void onClose(BrokerCalls connection, boolean isByBroker) {
        if (isByBroker) {
            reserving.remove(connection);
            abandoned.remove(connection);
        }
        interrupt(it -> it.connection == connection);
    }

    void onHostDown(NodeId host) {
        groups.onHostDown(host);
        unstored.onHostDown(host);
        if (unacknowledged.isEmpty() && reserving.isEmpty()) {
            return;
        }
        reserving.values().removeIf(it -> it.call().from().equals(host));
        abandoned.keySet().retainAll(reserving.keySet());
        reserving.forEach((connection, latest) -> {
            if (latest.call().to().equals(host) && connection.reservesMessages()) {
                abandoned.put(connection, latest);
            }
        });
        interrupt(it -> it.delivery.call().to().equals(host));
    }

    private void interrupt(Predicate<Open> isAffected) {
        unacknowledged.forEach((position, open) -> {
            if (isAffected.test(open)) {
                due.put(position, open.delivery);
            }
        });
        unacknowledged.values().removeIf(isAffected);
        annotate();
    }

    private void annotate() {
        var ofStreams =
                due.entrySet().stream()
                        .filter(it -> needsAcknowledgements(it.getKey().consumer))
                        .map(Map.Entry::getValue);
        var deliveries = new ArrayList<>(ofStreams.toList());
        addOpen(deliveries);
        deliveries.addAll(abandoned.values());
        groups.windows().forEach(it -> deliveries.add(it.toDelivery()));
        unstored.windows().forEach(it -> deliveries.add(it.toDelivery()));
        new DueRedeliveries(List.copyOf(deliveries)).attachTo(trace);
    }

    /// A live consumer may never acknowledge a message, as when its handler only logs an error. It
    /// may also have unsubscribed, so the wait ends after `AckWait`.
    private void addOpen(List<Delivery> deliveries) {
        long now = Kronos.currentTime();
        for (var it : unacknowledged.reversed().entrySet()) {
            var consumer = it.getKey().consumer;
            var delivery = it.getValue().delivery;
            if (now - delivery.nanos() > MAX_OPEN_NANOS) {
                return;
            }
            long until =
                    delivery.nanos()
                            + policyOf(consumer).ackWait().toNanos()
                            + RedeliveryWindow.MARGIN_NANOS;
            if (now < until && needsAcknowledgements(consumer)) {
                deliveries.add(new Delivery(delivery.call(), delivery.nanos(), until));
            }
        }
    }

    private boolean needsAcknowledgements(Consumer consumer) {
        return destinations.policyOf(consumer).isPresent() || acknowledging.contains(consumer);
    }
}
