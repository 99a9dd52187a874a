package io.faultline.report.belief;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.model.entity.EntityActivity;
import io.faultline.model.entity.HeartbeatGaps;
import io.faultline.model.entity.Silence;
import io.faultline.model.observation.EntityObserved.BeliefChanged;
import io.faultline.model.observation.EntityObserved.QuorumChanged;
import io.faultline.report.timeline.RunTimeline;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// What the entities of a run believed about each other, beside the ground truth. Times are
/// nanoseconds.
public final class BeliefHistory {
    private final Trace trace;
    private final RunTimeline timeline;
    private final Reachability reachability;
    private final SortedMap<String, List<String>> watchedGroups;
    private final Map<Integer, Silence> silences = new HashMap<>(); // looked up, never iterated
    private List<StatusChange> changes = List.of();
    private List<QuorumGap> quorumGaps = List.of();
    private List<Trace.Entry> heldDeclarations = List.of();
    private boolean endsWithoutQuorum;

    public BeliefHistory(Trace trace, RunTimeline timeline) {
        this.trace = trace;
        this.timeline = timeline;
        var groups = EntityActivity.in(trace).groups();
        var believing = new HashSet<String>();
        var watched = new HashSet<String>();
        for (var entry : trace.only(BeliefChanged.class, QuorumChanged.class)) {
            believing.add(entry.actor());
            if (entry.what() instanceof BeliefChanged it) {
                watched.add(it.peer());
            }
        }
        watchedGroups = new TreeMap<>(groups);
        watchedGroups
                .values()
                .removeIf(it ->
                        watched.isEmpty() ? it.size() == 1 : Collections.disjoint(watched, it));
        var believers =
                groups.values().stream()
                        .filter(it -> !Collections.disjoint(believing, it))
                        .flatMap(List::stream)
                        .collect(Collectors.toSet());
        reachability =
                new Reachability(believers.isEmpty() ? RunTimeline.EMPTY : timeline, believers);
        if (!believers.isEmpty()) {
            read(groups);
        }
    }

    private void read(Map<String, List<String>> groups) {
        var groupByHost = new HashMap<String, String>();
        groups.forEach((group, hosts) -> hosts.forEach(it -> groupByHost.put(it, group)));
        var reader = new BeliefReader(trace, timeline, reachability, groupByHost);
        changes = List.copyOf(reader.changes);
        quorumGaps = List.copyOf(reader.quorumGaps);
        heldDeclarations = reader.heldDeclarations();
        endsWithoutQuorum = reader.lacksQuorum();
        Annotation.in(trace, Silence.class)
                .forEach(it -> silences.put(it.entry().index(), it.value()));
    }

    /// In order of time.
    public List<StatusChange> changes() {
        return changes;
    }

    /// The groups about whose hosts there are beliefs; without any, those that have replicas.
    public SortedMap<String, List<String>> watchedGroups() {
        return Collections.unmodifiableSortedMap(watchedGroups);
    }

    public List<String> watchedHosts() {
        return watchedGroups.values().stream().flatMap(List::stream).toList();
    }

    /// The number of hosts that were declared failed at some time.
    public long declaredCount() {
        return changes.stream()
                .filter(StatusChange::isDeclaration)
                .map(StatusChange::host)
                .distinct()
                .count();
    }

    /// Present if an entry is a believer's first declaration that a host has failed.
    public Optional<Silence> silenceAt(int entry) {
        return Optional.ofNullable(silences.get(entry));
    }

    public boolean statesQuorum() {
        return trace.has(QuorumChanged.class);
    }

    /// The periods in which every entity that stated a quorum had none, after the start.
    public List<QuorumGap> quorumGaps() {
        return quorumGaps;
    }

    public boolean endsWithoutQuorum() {
        return endsWithoutQuorum;
    }

    /// The believers that still hold each host for failed at the end, although both are up and
    /// connected.
    public SortedMap<String, String> wronglyFailedAt(long end) {
        var believerByHost = new TreeMap<String, String>();
        for (var entry : heldDeclarations) {
            var host = ((BeliefChanged) entry.what()).peer();
            if (!isOut(host, end)
                    && timeline.isUp(entry.actor(), end)
                    && !reachability.isInMinority(entry.actor(), end)) {
                believerByHost.putIfAbsent(host, entry.actor());
            }
        }
        return believerByHost;
    }

    /// Whether a host is down, paused or cut off from the believers.
    public boolean isOut(String host, long time) {
        return !timeline.isUp(host, time) || reachability.isUnreachable(host, time);
    }

    /// Whether a host was out at any time of a period.
    public boolean wasOut(String host, long from, long to) {
        return isOut(host, from)
                || Stream.concat(
                                timeline.changeTimes(host, from, to).stream(),
                                reachability.changeTimes().subSet(from, to + 1).stream())
                        .anyMatch(it -> isOut(host, it));
    }

    /// The times at which a host may have gone out or returned.
    SortedSet<Long> truthTimes(String host) {
        var times = new TreeSet<>(timeline.changeTimes(host, 0, RunTimeline.NEVER));
        times.addAll(reachability.changeTimes());
        return times;
    }

    /// The times between two signs of life of a watched host, unless it restarted in between.
    public long[] silences() {
        return Annotation.in(trace, HeartbeatGaps.class).stream()
                .flatMap(it -> watchedGroups.keySet().stream().map(it.value().nanosByGroup()::get))
                .filter(Objects::nonNull)
                .flatMapToLong(LongStream::of)
                .toArray();
    }

    /// The silence after which the entities' detectors declare a failure, if that is fixed.
    public Optional<Long> timeout() {
        return Annotation.in(trace, HeartbeatGaps.class).stream()
                .flatMap(it -> it.value().timeout().stream().boxed())
                .findFirst();
    }

    /// How many of the watched hosts must be live. Empty unless the entities state that, and stand
    /// apart from those that they watch.
    public Optional<Integer> quorum() {
        var watched = Set.copyOf(watchedHosts());
        return Annotation.in(trace, HeartbeatGaps.class).stream()
                .flatMap(it -> it.value().quorum().stream().boxed())
                .findFirst()
                .filter(_ -> changes.stream().noneMatch(it -> watched.contains(it.believer())));
    }

    /// The run in the observations of a model, with a shard for each watched host.
    public Trace asShards() {
        return new ShardTrace(this, trace, timeline).build();
    }
}
