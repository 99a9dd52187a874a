package io.faultline.model.recovery;

import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.listener.Subscribers;
import io.faultline.model.network.Endpoint;
import io.faultline.model.network.Message;

/// The services that a [Coordinator] offers to its components, which run on its node and send
/// messages in its name.
interface CoordinatorContext {

    /// The coordinator's node, whose clock the components use.
    Node host();

    void send(Endpoint to, Message message);

    /// Sends a message to a shard.
    void send(PartitionId to, Message message);

    /// Runs a callback in an event of the coordinator; if its node is down, after the restart.
    void call(Callback callback);

    /// The subscribers to status changes. Announcing a change also records it in the trace.
    Subscribers subscribers();

    /// Whether this coordinator has a successor or its term has ended, so that its decisions have
    /// no effect.
    boolean isSuperseded();
}
