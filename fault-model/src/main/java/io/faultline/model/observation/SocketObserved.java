package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Bytes;
import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.OfPart;
import io.faultline.model.observation.Observed.Traffic;

import java.time.Duration;

/// Trace events about the network traffic of programs. Packets are too numerous to record one by
/// one, so these events are summaries and connection failures.
public sealed interface SocketObserved extends OfPart {

    /// A summary of the packets between two nodes, over up to one second.
    ///
    /// @param delay their mean latency
    @Definition(
            "TCP segments or datagrams of programs have arrived; recorded at the end of each second"
                    + " with traffic, once per message kind and pair of nodes")
    record MessagesArrived(MessageKind message, NodeId from, NodeId to, int count, Duration delay)
            implements SocketObserved, Traffic {}

    /// @param port the server's port; 0 if its name did not resolve
    @Definition(
            "a program's TCP connection to another node is refused, is reset, times out or finds no"
                    + " route, or a container looks up one that is stopped")
    @Sentence(
            about = STATUS,
            value = "the connection from {node} to {peer} (port {port}) fails: {why}")
    record ConnectionFailed(NodeId node, NodeId peer, int port, Failure why)
            implements SocketObserved {}

    /// @param port the server's port
    @Definition(
            "a program has received `size` of data from another node over one TCP connection"
                    + " without sending anything back, as when a file or snapshot is transferred."
                    + " Recorded only for sizes that a fault waits for or an expectation names")
    @Sentence(
            about = STATUS,
            value = "{to} has received {size} from {from} (port {port}) without replying")
    record BytesReceived(NodeId from, NodeId to, int port, Bytes size) implements SocketObserved {}

    /// @param port the server's port
    /// @param fault the type of the fault
    @Definition(
            "a fault first resets, drops or delays packets of a single TCP connection, or answers a"
                    + " call on it")
    @Sentence(
            about = STATUS,
            value = "{fault} hits the connection between {node} and {peer} (port {port})")
    record ConnectionDisrupted(NodeId node, NodeId peer, int port, String fault)
            implements SocketObserved {}

    @Definition("a host has restarted with a new IP address")
    @Sentence(about = STATUS, value = "{node} has the new address {address}")
    record AddressChanged(NodeId node, String address) implements SocketObserved {}

    @Definition("the name server begins to give `node` for an alias that follows a role")
    @Sentence(about = STATUS, value = "{alias} now leads to {node}")
    record AliasMoved(String alias, NodeId node) implements SocketObserved {}

    @Definition(
            "a program sends a `request` to a Kafka broker in a `version` that Faultline cannot"
                    + " read; recorded once per connection")
    @Sentence(
            about = STATUS,
            value = "{node} sends {peer} the unknown version {version} of {request}")
    record RequestUnread(NodeId node, NodeId peer, String request, int version)
            implements SocketObserved {}

    /// Why a connection fails.
    enum Failure {
        /// No program listens on the port.
        REFUSED,
        /// The other node has forgotten or aborted the connection.
        RESET,
        /// The other node did not respond.
        TIMED_OUT,
        /// The other node no longer has the address.
        UNREACHABLE,
        /// The other node is a stopped container, whose name does not resolve.
        UNRESOLVED
    }
}
