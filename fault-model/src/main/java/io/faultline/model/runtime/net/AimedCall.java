package io.faultline.model.runtime.net;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.runtime.wire.CallReader;

import java.util.List;

/// A call at which a scenario aims a fault, or for which it waits.
///
/// @param callees the names of hosts; empty for any
public record AimedCall(String name, List<String> callees) {
    /// Whether a message to a broker has this name if the broker's protocol is not read.
    boolean isEarlierNameAt(NodeId broker, int port) {
        if (CallReader.isSharedWithNats(name)) {
            return callees.isEmpty() || callees.contains(broker.name());
        }
        return CallReader.namesMessageOfBroker(name, port);
    }
}
