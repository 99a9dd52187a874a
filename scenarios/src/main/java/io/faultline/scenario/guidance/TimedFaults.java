package io.faultline.scenario.guidance;

import io.faultline.model.cluster.NodeId;
import io.faultline.scenario.guidance.FiringOdds.Outlook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The intervals of the timed faults in a guided search's plan. The planner queries them to predict
/// when each host is down or restarts. Times are milliseconds from the start of the chaos phase.
final class TimedFaults {

    /// One injection of a timed fault.
    ///
    /// @param downHosts the hosts that it takes out of service; empty if a role chooses them
    /// @param restartsTargets whether its victims start again at its end
    record Strike(long from, long to, List<NodeId> downHosts, boolean restartsTargets) {}

    private final List<Strike> injections = new ArrayList<>();
    private final long chaosMillis;

    TimedFaults(long chaosMillis) {
        this.chaosMillis = chaosMillis;
    }

    void add(Strike strike) {
        injections.add(strike);
    }

    List<Strike> injections() {
        return List.copyOf(injections);
    }

    /// Whether a host is out of service at a time.
    boolean isDown(NodeId host, long time) {
        return injections.stream()
                .anyMatch(it -> it.from <= time && time < it.to && it.downHosts.contains(host));
    }

    /// Whether a fault is in progress, during which a role may be vacant.
    boolean isFaultActive(long time) {
        return injections.stream().anyMatch(it -> it.from <= time && time < it.to);
    }

    /// Whether an outage would contain all of an earlier planned one.
    boolean wouldCoverEarlierOutage(NodeId host, long from, long to) {
        return injections.stream()
                .anyMatch(it -> from <= it.from && it.to <= to && it.downHosts.contains(host));
    }

    /// @param host empty for any
    Outlook outlookFrom(Optional<String> host, long from) {
        boolean restarts =
                injections.stream()
                        .filter(it -> it.restartsTargets && from <= it.to && it.to < chaosMillis)
                        .anyMatch(it ->
                                host.map(NodeId::new)
                                        .map(node ->
                                                it.downHosts.contains(node)
                                                        && recoversBeforeChaosEnds(node, it.to))
                                        .orElse(true));
        if (restarts) {
            return Outlook.RESTART;
        }
        return injections.stream().anyMatch(it -> it.from >= from) ? Outlook.FAULT : Outlook.QUIET;
    }

    /// Whether a host is in service again before the end of chaos.
    boolean recoversBeforeChaosEnds(NodeId host, long time) {
        return !isDown(host, time)
                || injections.stream()
                        .anyMatch(
                                it -> time < it.to && it.to < chaosMillis && !isDown(host, it.to));
    }
}
