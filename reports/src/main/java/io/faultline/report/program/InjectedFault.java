package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NetworkPartitionState;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.FaultTarget;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A fault of the [RunTimeline], with its labels in reports.
final class InjectedFault {
    private final FaultPeriod period;
    private final FaultInjected fault;
    private final SortedSet<String> hosts = new TreeSet<>();
    private final Optional<String> partitionSides;

    InjectedFault(FaultPeriod period, RunTimeline timeline) {
        this.period = period;
        fault = period.injection();
        hosts.addAll(period.effects().values());
        if (hosts.isEmpty()) {
            period.target().hosts().stream().filter(timeline.hosts()::contains).forEach(hosts::add);
        }
        partitionSides =
                timeline.networkPartitionAt(period.from())
                        .filter(cut ->
                                period.target() instanceof FaultTarget.NetworkPartition
                                        && cut.since().equals(from()))
                        .map(cut -> partitionSides(cut, timeline.hosts()));
    }

    /// `a | b | c` if every side is separated from every other; otherwise the separated pairs, as
    /// in `a | b; c reaches both`.
    private static String partitionSides(NetworkPartitionState cut, Set<String> known) {
        var sides =
                cut.sides().stream()
                        .map(side -> side.stream().filter(it -> known.contains(it.name())).toList())
                        .filter(side -> !side.isEmpty())
                        .toList();
        var pairs = new ArrayList<String>();
        var bridges = new ArrayList<NodeId>();
        for (int i = 0; i < sides.size(); i++) {
            var side = sides.get(i);
            var separated =
                    sides.stream()
                            .filter(it -> cut.separates(side.getFirst(), it.getFirst()))
                            .toList();
            if (separated.isEmpty()) {
                bridges.addAll(side);
            }
            sides.subList(i + 1, sides.size()).stream()
                    .filter(separated::contains)
                    .forEach(other -> pairs.add(names(side) + " | " + names(other)));
        }
        if (pairs.size() == sides.size() * (sides.size() - 1) / 2) {
            return sides.stream().map(InjectedFault::names).collect(Collectors.joining(" | "));
        }
        var parts = new ArrayList<>(pairs);
        if (!bridges.isEmpty()) {
            parts.add(
                    names(bridges)
                            + (bridges.size() == 1 ? " reaches " : " reach ")
                            + (pairs.size() == 1 ? "both" : "all"));
        }
        return String.join("; ", parts);
    }

    private static String names(List<NodeId> nodes) {
        return Excerpts.abbreviatedList(nodes.stream().map(NodeId::name).toList());
    }

    /// Its position in the scenario.
    int scenarioPosition() {
        return fault.fault();
    }

    String kind() {
        return fault.kind();
    }

    /// The trace index of its injection.
    int entryIndex() {
        return period.entry();
    }

    SimTime from() {
        return new SimTime(period.from());
    }

    /// Empty if it never ended.
    Optional<SimTime> to() {
        return Optional.of(period.to()).filter(it -> it != RunTimeline.NEVER).map(SimTime::new);
    }

    /// Empty for a network partition, or a fault on all links.
    Set<String> hosts() {
        return hosts;
    }

    /// Whether it crashed, stopped, paused or wiped a host in this entry of the trace.
    boolean caused(Trace.Entry effect) {
        return period.effects().containsKey(effect.index());
    }

    boolean tookEffect() {
        return period.tookEffect();
    }

    /// The time between it and a period, in nanoseconds; 0 if they overlap.
    long distanceNanos(SimTime begin, SimTime end) {
        long after = to().map(it -> begin.nanos() - it.nanos()).orElse(0L);
        return Math.max(0, Math.max(after, period.from() - end.nanos()));
    }

    boolean hasChangedHosts() {
        return !period.effects().isEmpty();
    }

    /// For example `crash of server`.
    String summary() {
        return Excerpts.truncateLine(
                fault.kindWithDirection()
                        + (hosts.isEmpty() ? "" : " of " + Excerpts.abbreviatedList(hosts))
                        + partitionSides.map(it -> " (" + it + ")").orElse(""));
    }

    String numberedLabel() {
        return "fault "
                + fault.fault()
                + (fault.occurrence() == 1 ? "" : " #" + fault.occurrence());
    }

    /// For example `fault 0 #2: crash of server`.
    @Override
    public String toString() {
        return numberedLabel() + ": " + summary() + (tookEffect() ? "" : " (no effect)");
    }
}
