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
    /// @param down the hosts that it takes out of service; empty if a role chooses them
    /// @param restarts whether its victims start again at its end
    record Strike(long from, long to, List<NodeId> down, boolean restarts) {}

    private final List<Strike> all = new ArrayList<>();
    private final long chaos;

    TimedFaults(long chaos) {
        this.chaos = chaos;
    }

    void add(Strike strike) {
        all.add(strike);
    }

    List<Strike> all() {
        return List.copyOf(all);
    }

    /// Whether a host is out of service at a time.
    boolean isDown(NodeId host, long time) {
        return all.stream()
                .anyMatch(it -> it.from <= time && time < it.to && it.down.contains(host));
    }

    /// Whether a fault is in progress, during which a role may be vacant.
    boolean isDisturbed(long time) {
        return all.stream().anyMatch(it -> it.from <= time && time < it.to);
    }

    /// Whether an outage would contain all of an earlier planned one.
    boolean wouldMask(NodeId host, long from, long to) {
        return all.stream()
                .anyMatch(it -> from <= it.from && it.to <= to && it.down.contains(host));
    }

    /// @param host empty for any
    Outlook outlook(Optional<String> host, long from) {
        boolean restarts =
                all.stream()
                        .filter(it -> it.restarts && from <= it.to && it.to < chaos)
                        .anyMatch(it ->
                                host.map(NodeId::new)
                                        .map(node ->
                                                it.down.contains(node) && isUpAfter(node, it.to))
                                        .orElse(true));
        if (restarts) {
            return Outlook.RESTART;
        }
        return all.stream().anyMatch(it -> it.from >= from) ? Outlook.FAULT : Outlook.QUIET;
    }

    /// Whether a host is in service again before the end of chaos.
    boolean isUpAfter(NodeId host, long time) {
        return !isDown(host, time)
                || all.stream()
                        .anyMatch(it -> time < it.to && it.to < chaos && !isDown(host, it.to));
    }
}
