package io.faultline.model.entity;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.Hardware;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/// Annotates a trace with what entities have done, whether or not it has their messages. This type
/// is not part of the supported API.
///
/// @param groups the hosts of each group, by its name
/// @param calls by host and method: the one-way messages that it has sent, and the RPCs that have
///   returned
/// @param membership the hosts that were spares or have left, and whether they are members now
/// @param unreachedHandlers the user's methods that have handled no message
/// @param workers of the replicas of bundled services
/// @param fullestPort the one with the longest jam
public record EntityActivity(
        SortedMap<String, List<String>> groups,
        Map<String, Map<String, CallCounts>> calls,
        SortedMap<String, Boolean> membership,
        SortedSet<String> unreachedHandlers,
        List<WorkerLoad> workers,
        Optional<Hardware.FullPort> fullestPort) {

    /// Whether a host has not joined the system, or has left it.
    public boolean isAbsent(String host) {
        return !membership.getOrDefault(host, true);
    }

    public static EntityActivity in(Trace trace) {
        var recorded = Annotation.in(trace, EntityActivity.class);
        return recorded.isEmpty()
                ? new EntityActivity(
                        Collections.emptySortedMap(),
                        Map.of(),
                        Collections.emptySortedMap(),
                        Collections.emptySortedSet(),
                        List.of(),
                        Optional.empty())
                : recorded.getFirst().value();
    }
}
