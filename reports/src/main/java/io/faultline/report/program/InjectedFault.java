package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NetworkPartitionState;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.NodeWiped;
import io.faultline.report.course.InjectionId;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One injection of a fault in a run of real programs, reconstructed from the trace for reports:
/// when it began and ended, which hosts it hit, and whether it took effect.
final class InjectedFault {

    private static final Pattern SEPARATOR = Pattern.compile("[^\\w=-]+");

    /// Parts of a selector that choose only some of the hosts that it names.
    private static final Pattern SUBSET_SELECTOR = Pattern.compile("\\b(count|share|role|whole): ");

    private static final Set<String> NETWORK_PARTITION_KINDS =
            Set.of("isolation", "bridge", "majorities-ring");

    private final FaultInjected fault;
    private final int entryIndex;
    private final SimTime from;
    private final SortedSet<String> hosts = new TreeSet<>();
    private final Set<Integer> effectEntries = new HashSet<>(); // looked up, never iterated
    private Optional<SimTime> to = Optional.empty();
    private Optional<String> firstAffectedHost = Optional.empty();
    private Optional<String> partitionSides = Optional.empty();

    private InjectedFault(FaultInjected fault, Trace.Entry injection) {
        this.fault = fault;
        entryIndex = injection.index();
        from = injection.time();
    }

    /// The faults of a run, in order of injection.
    static List<InjectedFault> in(
            Trace trace, Set<String> hosts, List<NetworkPartitionState> cuts) {
        var faults = new LinkedHashMap<InjectionId, InjectedFault>();
        for (var entry :
                trace.only(
                        FaultInjected.class,
                        FaultTookEffect.class,
                        FaultHealed.class,
                        NodeCrashed.class,
                        NodeStopped.class,
                        NodePaused.class,
                        NodeWiped.class)) {
            switch (entry.what()) {
                case FaultInjected it ->
                        faults.put(InjectionId.of(it), new InjectedFault(it, entry));
                case FaultHealed it ->
                        Optional.ofNullable(faults.get(InjectionId.of(it)))
                                .ifPresent(fault -> fault.to = Optional.of(entry.time()));
                case FaultTookEffect it ->
                        Optional.ofNullable(faults.get(InjectionId.of(it)))
                                .ifPresent(fault ->
                                        fault.firstAffectedHost = Optional.of(entry.actor()));
                default ->
                        InjectionId.rootCauseOf(entry, trace)
                                .map(faults::get)
                                .filter(fault -> fault.to.isEmpty())
                                .ifPresent(fault -> fault.recordEffect(entry));
            }
        }
        faults.values().forEach(fault -> fault.resolveTargets(hosts, cuts));
        return new ArrayList<>(faults.values());
    }

    private void recordEffect(Trace.Entry effect) {
        effectEntries.add(effect.index());
        hosts.add(LogLine.host(effect));
    }

    /// Finds the targets of a fault that changed no host's state, such as a slow disk.
    private void resolveTargets(Set<String> known, List<NetworkPartitionState> cuts) {
        if (!hosts.isEmpty()) {
            return;
        }
        if (kind().endsWith("split") || NETWORK_PARTITION_KINDS.contains(kind())) {
            partitionSides =
                    cuts.stream()
                            .filter(cut -> cut.since().equals(from) && !cut.isFullyConnected())
                            .findFirst()
                            .map(cut -> partitionSides(cut, known));
        } else if (SUBSET_SELECTOR.matcher(fault.detail()).find()) {
            firstAffectedHost.filter(known::contains).ifPresent(hosts::add);
        } else {
            SEPARATOR
                    .splitAsStream(fault.detail())
                    .map(word -> word.substring(word.indexOf('=') + 1))
                    .filter(known::contains)
                    .forEach(hosts::add);
        }
    }

    private static String partitionSides(NetworkPartitionState cut, Set<String> known) {
        return cut.sides().stream()
                .map(side -> side.stream().map(NodeId::name).filter(known::contains).toList())
                .filter(side -> !side.isEmpty())
                .map(Excerpts::abbreviatedList)
                .collect(Collectors.joining(" | "));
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
        return entryIndex;
    }

    SimTime from() {
        return from;
    }

    /// Empty if it never ended.
    Optional<SimTime> to() {
        return to;
    }

    /// Empty for a fault on links, or if the trace does not identify the hosts.
    Set<String> hosts() {
        return hosts;
    }

    /// Whether it crashed, stopped, paused or wiped a host in this entry of the trace.
    boolean caused(Trace.Entry effect) {
        return effectEntries.contains(effect.index());
    }

    boolean tookEffect() {
        return firstAffectedHost.isPresent();
    }

    /// The time between it and a period, in nanoseconds; 0 if they overlap.
    long distanceNanos(SimTime begin, SimTime end) {
        long after = to.map(it -> begin.nanos() - it.nanos()).orElse(0L);
        return Math.max(0, Math.max(after, from.nanos() - end.nanos()));
    }

    boolean hasChangedHosts() {
        return !effectEntries.isEmpty();
    }

    /// For example `crash of server`.
    String summary() {
        return Excerpts.truncateLine(
                FaultDirection.kindWithDirection(fault)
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
