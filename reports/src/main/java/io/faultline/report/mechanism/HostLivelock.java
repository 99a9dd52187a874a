package io.faultline.report.mechanism;

import static io.faultline.report.text.Quantity.time;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.EntityObserved.BeliefChanged;
import io.faultline.model.observation.EntityObserved.RoleChanged;
import io.faultline.model.observation.EntityObserved.RpcTimedOut;
import io.faultline.report.belief.BeliefHistory;
import io.faultline.report.belief.StatusChange;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.diagnosis.FutileRecovery;
import io.faultline.report.diagnosis.RepeatedRecoveries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The mechanism of a recovery livelock among entities.
record HostLivelock(HostRun run, Finding finding) {

    Optional<Mechanism> explain(RepeatedRecoveries.Unrecovered unrecovered) {
        var beliefs = run.readBeliefs();
        if (finding.is("recovery-livelock{parked}")) {
            return Optional.of(parked(beliefs, unrecovered.entries().getLast()));
        }
        var declarations = new Declarations(run, beliefs);
        var changes =
                beliefs.changes().stream()
                        .filter(it -> it.time() >= finding.from().nanos())
                        .toList();
        var wrong =
                changes.stream()
                        .filter(StatusChange::isDeclaration)
                        .map(StatusChange::entry)
                        .filter(declarations::isFalse)
                        .toList();
        var timeouts =
                Sample.commonest(timeoutsInRecoveries(), it -> List.of(it.phase, it.rpc.method()));
        if (timeouts.size() > Math.max(1, wrong.size())) {
            return Optional.of(timingOut(timeouts));
        }
        if (wrong.size() > 1) {
            var cause = declarations.explain(wrong);
            return Optional.of(
                    cause.loop().isPresent()
                            ? cause
                            : cause.failingInLoop(
                                    wrong.size(),
                                    "host is declared failed",
                                    "it counts as healthy again"));
        }
        return repeatedPhases(changes, declarations.peer(unrecovered.entries().getLast()));
    }

    private Mechanism parked(BeliefHistory beliefs, int last) {
        var host = ((BeliefChanged) run.trace().get(last).what()).peer();
        var own =
                beliefs.changes().stream()
                        .filter(it -> it.host().equals(host) && it.entry() <= last)
                        .toList();
        var declaration = own.stream().filter(it -> it.failedDelta() > 0).toList().getLast();
        boolean wasTried =
                own.stream()
                        .anyMatch(it -> it.entry() >= declaration.entry() && !it.phase().isEmpty());
        return Mechanism.of(
                "%s declared %s failed at %s%s."
                        .formatted(
                                declaration.believer(),
                                host,
                                time(declaration.time()),
                                beliefs.isOut(host, declaration.time())
                                        ? ", when it was down or cut off"
                                        : ""),
                "%s is up and reachable, but %s."
                        .formatted(
                                host,
                                wasTried
                                        ? "its recovery ended without success, and no other was"
                                                + " started"
                                        : "no recovery was started, and the declaration was never"
                                                + " withdrawn"));
    }

    /// An RPC that timed out at the instant at which its caller left a phase of a recovery.
    private record Timeout(String caller, String host, String phase, RpcTimedOut rpc) {}

    private List<Timeout> timeoutsInRecoveries() {
        var timeouts = new ArrayList<Timeout>();
        // By believer, and by believer and host; looked up, never iterated.
        var lastTimeout = new HashMap<String, Trace.Entry>();
        var phases = new HashMap<List<String>, String>();
        for (var entry : run.trace().only(RpcTimedOut.class, BeliefChanged.class)) {
            if (!(entry.what() instanceof BeliefChanged belief)) {
                lastTimeout.put(entry.actor(), entry);
                continue;
            }
            var left = phases.put(List.of(entry.actor(), belief.peer()), belief.phase());
            var timeout = lastTimeout.remove(entry.actor());
            if (left != null
                    && !left.isEmpty()
                    && belief.status() == PartitionStatus.FAILED
                    && timeout != null
                    && timeout.time().equals(entry.time())
                    && !entry.time().isBefore(finding.from())) {
                timeouts.add(
                        new Timeout(
                                entry.actor(), belief.peer(), left, (RpcTimedOut) timeout.what()));
            }
        }
        return timeouts;
    }

    private Mechanism timingOut(List<Timeout> timeouts) {
        var first = timeouts.getFirst();
        var late =
                HostRun.lateReplyNanos(
                        run.attempts(
                                it ->
                                        it.caller().equals(first.caller)
                                                && it.callee().equals(first.rpc.to()),
                                finding.from().nanos(),
                                finding.to().nanos()));
        var what =
                "The recovery of %s does not get past its phase %s: %s's call %s to %s times out after %s."
                        .formatted(
                                first.host,
                                first.phase,
                                first.caller,
                                first.rpc.method(),
                                first.rpc.to(),
                                time(first.rpc.latency()));
        var mechanism =
                late.isPresent()
                        ? Mechanism.of(
                                        what,
                                        "The reply takes %s (median), so it comes too late."
                                                .formatted(time(late.getAsLong())))
                                .with(
                                        new Mechanism.ShortTimeout(
                                                first.rpc.latency().toNanos(), late.getAsLong()))
                        : Mechanism.of(what);
        return mechanism.looping(
                timeouts.size(), first.phase, first.rpc.method() + " times out", "new attempt");
    }

    /// The trace shows where the recovery starts over, but not why.
    private Optional<Mechanism> repeatedPhases(List<StatusChange> changes, String host) {
        var own = changes.stream().filter(it -> it.host().equals(host)).toList();
        var steps = own.stream().filter(it -> !it.phase().isEmpty()).toList();
        var passes = Sample.commonest(steps, StatusChange::phase);
        if (passes.size() < 2
                || own.stream()
                        .anyMatch(it ->
                                it.failedDelta() < 0 && it.entry() > passes.getFirst().entry())) {
            return Optional.empty();
        }
        var cycle =
                steps
                        .subList(
                                steps.indexOf(passes.get(passes.size() - 2)),
                                steps.indexOf(passes.getLast()))
                        .stream()
                        .map(StatusChange::phase)
                        .toArray(String[]::new);
        return Optional.of(
                Mechanism.of(
                                "%s starts the recovery of %s over about every %s, and never finds it healthy."
                                        .formatted(
                                                passes.getLast().believer(),
                                                host,
                                                time(
                                                        (passes.getLast().time()
                                                                        - passes.getFirst().time())
                                                                / (passes.size() - 1))))
                        .looping(passes.size(), cycle));
    }

    Optional<Mechanism> explain(FutileRecovery.RestartLoop loop) {
        var exits = Set.copyOf(loop.exits());
        long lifetime =
                Sample.median(
                        run.timeline().lives(loop.host()).stream()
                                .filter(it -> exits.contains(it.exit()))
                                .mapToLong(it -> it.to() - it.from()));
        var again =
                "%s is restarted each time, and exits again after %s (median)."
                        .formatted(loop.host(), time(lifetime));
        int last = loop.exits().getLast();
        var timeout = Exits.afterTimeout(run, last);
        if (timeout.isPresent()) {
            return Optional.of(
                    Mechanism.of(timeout.get(), again)
                            .naming(loop.host())
                            .looping(exits.size(), "start", "call times out", "exit"));
        }
        return Exits.statedReason(run, last)
                .map(it ->
                        Mechanism.of(it, again)
                                .naming(loop.host())
                                .looping(exits.size(), "start", "exit"));
    }

    /// The roles through which the busiest host goes, and how long it keeps each.
    Optional<Mechanism> explain(FutileRecovery.ElectionLoop loop) {
        var own =
                Sample.commonest(
                        loop.takeovers().stream().map(run.trace()::get).toList(),
                        Trace.Entry::actor);
        if (own.size() < 2) {
            return Optional.empty();
        }
        var host = own.getFirst().actor();
        var from = own.get(own.size() - 2);
        var to = own.getLast();
        var roles =
                Sample.during(run.trace(), from.time(), to.time(), RoleChanged.class).stream()
                        .filter(it -> it.actor().equals(host))
                        .filter(it -> it.index() >= from.index() && it.index() <= to.index())
                        .toList();
        if (roles.size() < 3) {
            return Optional.empty();
        }
        var names = roles.stream().map(it -> ((RoleChanged) it.what()).role()).toList();
        var stays = new ArrayList<String>();
        for (int i = 1; i < roles.size() && i <= 3; i++) {
            var length = roles.get(i).time().since(roles.get(i - 1).time());
            stays.add(names.get(i - 1) + " for " + time(length));
        }
        var what =
                "No role lasts: in its last round, %s was %s."
                        .formatted(host, String.join(", then ", stays));
        return Optional.of(
                Mechanism.of(what, "No write succeeded meanwhile.")
                        .looping(
                                own.size(),
                                names.subList(0, names.size() - 1).toArray(String[]::new)));
    }
}
