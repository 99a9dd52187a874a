package io.faultline.report.course;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.PeerObserved.PeersExcluded;
import io.faultline.model.observation.PeerObserved.PeersReadmitted;
import io.faultline.model.observation.PeerObserved.Remedy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// Tracks, while a trace is replayed, which peers have excluded which others under the majority
/// rule. Two peers that have excluded each other both act as the majority, which is a split brain.
public final class PeerExclusionTracker {

    private final List<BiConsumer<Trace.Entry, NodeId>> listeners = new ArrayList<>();
    private final Map<NodeId, Set<NodeId>> excludedPeers =
            new HashMap<>(); // the order does not matter

    PeerExclusionTracker(Course course) {
        if (!course.has(PeersExcluded.class)) {
            return;
        }
        subscribe(
                course,
                PeersExcluded.class,
                PeersExcluded::peer,
                it -> {
                    if (it.remedy() == Remedy.MAJORITY_RULE) {
                        excludedPeers
                                .computeIfAbsent(it.peer(), _ -> new HashSet<>())
                                .addAll(it.nodes());
                    }
                });
        subscribe(
                course,
                PeersReadmitted.class,
                PeersReadmitted::peer,
                it ->
                        it.nodes()
                                .forEach(
                                        excludedPeers.getOrDefault(it.peer(), new HashSet<>())
                                                ::remove));
        subscribe(
                course,
                NodeCrashed.class,
                NodeCrashed::node,
                it -> excludedPeers.remove(it.node()));
        subscribe(
                course,
                NodeStopped.class,
                NodeStopped::node,
                it -> excludedPeers.remove(it.node()));
    }

    private <O> void subscribe(
            Course course, Class<O> kind, Function<O, NodeId> peer, Consumer<O> learn) {
        course.on(kind)
                .then((entry, what) -> {
                    learn.accept(what);
                    listeners.forEach(it -> it.accept(entry, peer.apply(what)));
                });
    }

    /// Registers a listener for every peer whose set of excluded peers may have changed.
    public void onChange(BiConsumer<Trace.Entry, NodeId> reader) {
        listeners.add(reader);
    }

    /// Whether a peer has excluded any others.
    public boolean hasExcludedPeers(NodeId peer) {
        return !excludedPeers.getOrDefault(peer, Set.of()).isEmpty();
    }

    /// Whether one peer has excluded another.
    public boolean hasExcluded(NodeId peer, NodeId other) {
        return excludedPeers.getOrDefault(peer, Set.of()).contains(other);
    }

    /// Whether two peers have excluded each other.
    public boolean haveExcludedEachOther(NodeId one, NodeId other) {
        return hasExcluded(one, other) && hasExcluded(other, one);
    }

    /// Whether any two peers have excluded each other.
    public boolean hasMutualExclusion() {
        return excludedPeers.entrySet().stream()
                .anyMatch(peer ->
                        peer.getValue().stream()
                                .anyMatch(other -> haveExcludedEachOther(peer.getKey(), other)));
    }
}
