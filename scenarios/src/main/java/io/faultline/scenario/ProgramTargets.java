package io.faultline.scenario;

import io.faultline.kernel.Accessor;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Bridge;
import io.faultline.model.fault.CloggedLink;
import io.faultline.model.fault.ConnectionBlackhole;
import io.faultline.model.fault.ConnectionDelay;
import io.faultline.model.fault.ConnectionReset;
import io.faultline.model.fault.CoverUp;
import io.faultline.model.fault.FailingRecovery;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.Isolation;
import io.faultline.model.fault.LyingVotes;
import io.faultline.model.fault.MajoritiesRing;
import io.faultline.model.fault.MessageCorruption;
import io.faultline.model.fault.MessageDelay;
import io.faultline.model.fault.MessageDuplication;
import io.faultline.model.fault.MessageHold;
import io.faultline.model.fault.MessageLoss;
import io.faultline.model.fault.MessageReordering;
import io.faultline.model.fault.NetworkSplit;
import io.faultline.model.fault.PartialSplit;
import io.faultline.model.fault.RackSplit;
import io.faultline.model.fault.RegionSplit;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.Swizzle;
import io.faultline.model.fault.ThreadStarvation;
import io.faultline.model.fault.ZoneSplit;
import io.faultline.scenario.SystemUnderTest.Adapters;
import io.faultline.scenario.SystemUnderTest.Model;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Restricts random fault generation (a [Swarm]) to the fault kinds and hosts that can affect a
/// scenario's real programs. For example, it excludes network faults if there is only one host.
final class ProgramTargets {

    private static final Set<Class<?>> MODEL_ONLY_FAULTS =
            Set.of(CoverUp.class, FailingRecovery.class, LyingVotes.class);

    /// These need a second host, which need not be a target.
    private static final Set<Class<?>> LINK_FAULTS =
            Set.of(
                    CloggedLink.class,
                    ConnectionBlackhole.class,
                    ConnectionDelay.class,
                    ConnectionReset.class,
                    Isolation.class,
                    MessageCorruption.class,
                    MessageDelay.class,
                    MessageDuplication.class,
                    MessageHold.class,
                    MessageLoss.class,
                    MessageReordering.class,
                    NetworkSplit.class,
                    Swizzle.class);

    /// In a smaller ring, every node reaches every other.
    private static final int MIN_RING_SIZE = 4;

    private final Scenario scenario;
    private final Programs programs;

    /// The hosts that may run something while faults are injected.
    private final List<NodeId> hosts;

    private final List<NodeId> targets;

    private ProgramTargets(Scenario scenario, Programs programs, Swarm swarm) {
        this.scenario = scenario;
        this.programs = programs;
        this.hosts =
                scenario.topology().nodeIds().stream().filter(this::startsBeforeChaosEnds).toList();
        this.targets = swarm.nodes().isEmpty() ? hosts : swarm.nodes();
    }

    /// The restrictions for a scenario with a swarm; empty unless it tests programs.
    static Optional<ProgramTargets> of(Scenario scenario) {
        return switch (scenario.system()) {
            case Model _, Adapters _ -> Optional.empty();
            case Programs programs ->
                    scenario.swarm().map(swarm -> new ProgramTargets(scenario, programs, swarm));
        };
    }

    private boolean startsBeforeChaosEnds(NodeId host) {
        return programs.programOn(host.name())
                .flatMap(programs::startDelay)
                .filter(start -> start.compareTo(scenario.phases().chaos()) >= 0)
                .isEmpty();
    }

    /// The hosts that generated faults may name.
    List<NodeId> targetHosts() {
        return targets;
    }

    /// Whether any fault of this kind can affect the programs.
    boolean allowsFaultKind(Class<?> kind) {
        var topology = scenario.topology();
        if (targets.isEmpty() || MODEL_ONLY_FAULTS.contains(kind)) {
            return false;
        } else if (kind == RegionSplit.class) {
            return topology.regionNames().size() > 1;
        } else if (kind == ZoneSplit.class) {
            return topology.zoneNames().size() > 1;
        } else if (kind == RackSplit.class) {
            return topology.rackNames().size() > 1;
        } else if (kind == MajoritiesRing.class) {
            return targets.size() >= MIN_RING_SIZE;
        } else if (kind == Bridge.class) {
            return targets.size() > 1 && hosts.size() > 2;
        } else if (kind == PartialSplit.class) {
            return targets.size() > 1;
        } else if (kind == ThreadStarvation.class) {
            return programs.stepTime().isPositive();
        }
        return hosts.size() > 1 || !LINK_FAULTS.contains(kind);
    }

    /// Whether a fault names only targets, and separates no host from itself.
    boolean allowsFault(Fault fault) {
        return switch (fault) {
            case Isolation it -> omitsSomeHost(it.nodes().nodes());
            case NetworkSplit it -> omitsSomeHost(it.groups().getFirst());
            case PartialSplit it -> areDisjoint(it.one(), it.other());
            case Bridge it ->
                    areDisjoint(it.bridge(), it.half())
                            && omitsSomeHost(
                                    Stream.of(it.bridge(), it.half())
                                            .flatMap(side -> side.nodes().stream())
                                            .toList());
            default ->
                    allowsLinksBetween(
                            selectorSetting(fault, "from"), selectorSetting(fault, "to"));
        };
    }

    /// An empty selector means any host. With two of them, every host must be a target.
    private boolean allowsLinksBetween(Optional<Selector> from, Optional<Selector> to) {
        if (from.isEmpty() || to.isEmpty()) {
            return true;
        }
        return from.get().isEmpty() && to.get().isEmpty()
                ? !omitsSomeHost(targets)
                : !from.equals(to) || from.get().nodes().size() > 1;
    }

    private static Optional<Selector> selectorSetting(Fault fault, String name) {
        return Accessor.of(fault.getClass()).stream()
                .filter(setting -> setting.name().equals(name))
                .map(setting -> setting.value(fault))
                .filter(Selector.class::isInstance)
                .map(Selector.class::cast)
                .findFirst();
    }

    private boolean omitsSomeHost(Collection<NodeId> named) {
        return !named.containsAll(hosts);
    }

    private static boolean areDisjoint(Selector one, Selector other) {
        return !one.nodes().isEmpty()
                && !other.nodes().isEmpty()
                && Collections.disjoint(one.nodes(), other.nodes());
    }
}
