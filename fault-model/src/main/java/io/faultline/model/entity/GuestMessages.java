package io.faultline.model.entity;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;
import io.faultline.model.Guest;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.network.Envelope;
import io.faultline.model.network.Message.OwnMessage;
import io.faultline.model.observation.EntityObserved.Fate;
import io.faultline.model.observation.EntityObserved.MessageDiscarded;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.model.observation.Payload;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/// Records the contents of the messages of [Guest]s. They are sent like those of the model, whose
/// trace has no contents, so a rerun builds a copy in which they look like those of entities.
public final class GuestMessages {
    private final Retelling copy = new Retelling();
    private final Map<NodeId, String> senders = new HashMap<>();
    private Envelope envelope;

    private record Text(String text) implements Payload {
        @Override
        public long stableHash() {
            return text.hashCode();
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /// Begins to record, before the run starts.
    public GuestMessages(World world) {
        // An envelope names only the sender's node, which may have several actors.
        world.guests()
                .forEach(it ->
                        senders.merge(
                                it.host().id(), it.toString(), (_, _) -> it.host().toString()));
        var simulation = world.network().simulation();
        simulation.trace().forEach(it -> copy.add(it, it.what()));
        world.network().tap(it -> envelope = it);
        simulation.listen(it -> copy.add(it, withContent(it)));
    }

    private Observation withContent(Trace.Entry entry) {
        if (!(entry.what() instanceof MessageDelivered || entry.what() instanceof MessageDropped)
                || !(envelope.message() instanceof OwnMessage message)) {
            return entry.what();
        }
        var from = senders.getOrDefault(envelope.from().id(), envelope.from().id().name());
        var fields =
                new Text(
                        UserFields.of(message.getClass()).stream()
                                .map(it ->
                                        it.getName()
                                                + "="
                                                + ValueText.of(UserFields.read(it, message)))
                                .collect(Collectors.joining(", ")));
        var delay = Duration.ofNanos(Math.max(0, entry.time().nanos() - envelope.sentAt()));
        return entry.what() instanceof MessageDropped dropped
                ? new MessageDiscarded(
                        from,
                        envelope.to().toString(),
                        message.messageName(),
                        fields,
                        false,
                        Fate.of(dropped.cause()),
                        delay)
                : new MessageReceived(from, message.messageName(), fields, false, delay);
    }

    public Trace trace() {
        return copy.trace();
    }

    /// The name of the actor on each node that has exactly one.
    public Map<NodeId, String> actorsByNode() {
        return Collections.unmodifiableMap(senders);
    }
}
