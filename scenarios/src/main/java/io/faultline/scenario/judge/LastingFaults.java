package io.faultline.scenario.judge;

import io.faultline.model.Kind;
import io.faultline.model.fault.ClockSkew;
import io.faultline.model.fault.FaultTarget;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// What the faults have left when a run ends: the hosts that they keep out, and whether the system
/// must survive that.
final class LastingFaults {

    /// A clock that was set once stays wrong, and every system has to live with that.
    private static final String CLOCK_SKEW = Kind.name(ClockSkew.class);

    private final FinishedRun run;
    private final List<FaultPeriod> all;
    private final List<FaultPeriod> active = new ArrayList<>();
    private final Set<String> out = new HashSet<>(); // the order does not matter

    /// When each client sent requests to those hosts; looked up, never iterated.
    private final Map<String, NavigableSet<Long>> requestsToOut = new HashMap<>();

    LastingFaults(FinishedRun run, List<FaultPeriod> faults) {
        this.run = run;
        all = faults;
        for (var fault : faults) {
            if (fault.to() == RunTimeline.NEVER && !fault.kind().equals(CLOCK_SKEW)) {
                active.add(fault);
                out.addAll(fault.hosts());
            }
        }
        if (active.isEmpty()) {
            return;
        }
        long end = run.endTime().nanos();
        out.addAll(run.timeline().cutOffHosts(end));
        for (var traffic : run.output().requests().dependencies()) {
            if (out.contains(traffic.series().callee())) {
                var times =
                        requestsToOut.computeIfAbsent(
                                traffic.series().caller(), _ -> new TreeSet<>());
                traffic.series().attempts(end).forEach(it -> times.add(it.sentAt()));
            }
        }
    }

    boolean keepOut(String host) {
        return out.contains(host);
    }

    boolean keepAnyOut() {
        return !out.isEmpty();
    }

    /// Whether the client is kept out, or sent the call straight to a host that is.
    boolean excuse(TimedCall call) {
        var times = requestsToOut.get(call.client());
        return out.contains(call.client())
                || times != null
                        && !call.isSuccess()
                        && !times.subSet(call.fromNanos(), true, call.toNanos(), true).isEmpty();
    }

    /// Why the system need not recover, and how to state that it must.
    Optional<String> whyBeyondTheSystem() {
        if (!active.isEmpty() && !areWithinBudget()) {
            return Optional.of(
                    "the %s is still active; end it, or state a budget that allows it"
                            .formatted(active.getFirst().describe()));
        }
        for (var fault : all) {
            if (fault.damagesData() && run.expectations().statedProgress().isEmpty()) {
                return Optional.of(
                        "the %s may need an operator; if it does not, set expect.progress"
                                .formatted(fault.describe()));
            }
        }
        return DeclaredLoad.peaksIn(run.scenario(), run.endTime().nanos()).stream()
                .filter(it -> it.to() == RunTimeline.NEVER)
                .findFirst()
                .map(_ -> "the load is higher than at first; let it return to its first rate");
    }

    private boolean areWithinBudget() {
        var budget = run.scenario().budget();
        if (budget.isEmpty()
                || active.stream()
                        .anyMatch(it ->
                                it.hosts().isEmpty()
                                        && !(it.target()
                                                instanceof FaultTarget.NetworkPartition))) {
            return false;
        }
        if (run.hasShards()) {
            var core = run.history().circumstances().core();
            return core.total() - core.size() <= budget.get().allowed(core.total());
        }
        var others = new HashSet<>(out);
        others.removeIf(
                it -> run.history().programs().filter(hosts -> hosts.isClient(it)).isPresent());
        for (var group : run.scenario().system().replicaGroups()) {
            long lost = group.stream().filter(out::contains).count();
            if (lost < group.size() && lost <= budget.get().allowed(group.size())) {
                group.forEach(others::remove);
            }
        }
        return others.isEmpty();
    }
}
