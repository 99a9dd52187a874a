package io.faultline.model.runtime.net;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.SocketObserved.ConnectionDisrupted;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Gives faults access to the TCP connections between a host and other hosts.
public final class Flows {

    private final NetworkStack stack;
    private final List<Consumer<Flow>> watchers = new ArrayList<>();

    Flows(NetworkStack stack) {
        this.stack = stack;
    }

    /// The connections that a program has open, in a fixed order.
    public List<Flow> establishedFlows() {
        return stack.connections().stream()
                .filter(it -> it.isOpenAndNotOrphaned() && leadsToAnotherHost(it))
                .map(TcpConnection::flow)
                .toList();
    }

    /// Returns a new map of the time at which each connection last sent or received a segment.
    public Map<Flow, Long> lastPacketTimes() {
        var times = new HashMap<Flow, Long>();
        stack.connections().forEach(it -> times.put(it.flow(), it.lastPacketTime()));
        return times;
    }

    /// Calls a watcher for each connection that is established from now on.
    ///
    /// @return removes the watcher
    public Runnable watchNewConnections(Consumer<Flow> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    void onEstablished(TcpConnection connection) {
        if (leadsToAnotherHost(connection)) {
            stack.recordConnectionOpened(connection.flow());
            watchers.forEach(watcher -> watcher.accept(connection.flow()));
        }
    }

    private boolean leadsToAnotherHost(TcpConnection connection) {
        return !stack.isLocalAddress(connection.remote().host());
    }

    /// Resets both ends of a connection, after the current event.
    public void reset(Flow flow) {
        stack.abort(flow);
    }

    /// Records which connection a fault has hit.
    public void recordDisruptedFlow(Flow flow, String fault) {
        stack.remoteNodeOf(flow)
                .ifPresent(peer ->
                        Kronos.observe(
                                new ConnectionDisrupted(
                                        stack.host().id(), peer, stack.serverPort(flow), fault)));
    }
}
