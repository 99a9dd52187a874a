package io.faultline.scenario.judge;

import io.faultline.model.Kind;
import io.faultline.model.fault.ClockSkew;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.Interval;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/// The faults that are still active when a run ends, and the hosts that they keep out.
///
/// @param out in no order
/// @param requestsToOut when each caller sent requests to those hosts; never iterated
record LastingFaults(
        List<FaultPeriod> active, Set<String> out, Map<String, NavigableSet<Long>> requestsToOut) {

    /// A clock that was set once stays wrong, and every system has to live with that.
    private static final String CLOCK_SKEW = Kind.name(ClockSkew.class);

    static LastingFaults of(FinishedRun run, List<FaultPeriod> faults, Interval finalPeriod) {
        var active = new ArrayList<>(faults);
        active.removeIf(it -> it.to() != RunTimeline.NEVER || it.kind().equals(CLOCK_SKEW));
        long end = run.endTime().nanos();
        var out = new HashSet<>(active.isEmpty() ? List.of() : run.timeline().cutOffHosts(end));
        active.forEach(it -> out.addAll(it.hosts()));
        var requests = new HashMap<String, NavigableSet<Long>>();
        // A client may be bound to a dead replica, but somebody must be served.
        boolean isServing =
                !out.isEmpty()
                        && run.timedCalls().stream()
                                .anyMatch(
                                        it -> it.isSuccess() && it.toNanos() >= finalPeriod.from());
        for (var traffic : run.output().requests().dependencies()) {
            if (isServing && out.contains(traffic.series().callee())) {
                var times =
                        requests.computeIfAbsent(traffic.series().caller(), _ -> new TreeSet<>());
                traffic.series().attempts(end).forEach(it -> times.add(it.sentAt()));
            }
        }
        return new LastingFaults(active, out, requests);
    }

    boolean keepOut(String host) {
        return out.contains(host);
    }

    /// Whether the client is kept out, or sent the call straight to a host that is.
    boolean excuse(TimedCall call) {
        var times = requestsToOut.get(call.client());
        return keepOut(call.client())
                || times != null
                        && !call.isSuccess()
                        && !times.subSet(call.fromNanos(), true, call.toNanos(), true).isEmpty();
    }
}
