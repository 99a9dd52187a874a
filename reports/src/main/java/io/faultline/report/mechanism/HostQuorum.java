package io.faultline.report.mechanism;

import io.faultline.report.diagnosis.BelievedQuorum;
import io.faultline.report.diagnosis.ReplicaQuorum;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The mechanism of an actual or believed quorum loss among entities.
record HostQuorum(HostRun run) {

    Optional<Mechanism> explain(ReplicaQuorum.Minority minority) {
        long time = run.trace().get(minority.entry()).time().nanos();
        var causes = causesOfOutage(minority.down(), time);
        var stalled = Set.copyOf(minority.stalled());
        run.timeline().faults().stream()
                .filter(it ->
                        it.isActive(time)
                                && it.effects().isEmpty()
                                && it.target().hosts().stream().anyMatch(stalled::contains))
                .forEach(it -> causes.add(HostRun.describe(it)));
        int replicas = minority.replicas().size();
        if (replicas - minority.down().size() - stalled.size() > minority.connected()) {
            causes.add(Wording.cut(run.timeline().faults(), time));
        }
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Mechanism.of(
                        "%s left %s of %s %s, but a majority needs %s."
                                .formatted(
                                        Wording.capitalized(Wording.some(causes, "fault")),
                                        Quantity.count(minority.connected()),
                                        Quantity.count(replicas, "replica"),
                                        minority.requirement(),
                                        Quantity.count(minority.quorumSize()))));
    }

    /// As in `the crash of a and b`, for each kind of cause.
    private List<String> causesOfOutage(List<String> down, long time) {
        var kinds = new HashMap<Integer, String>(); // by entry; never iterated
        run.timeline()
                .faults()
                .forEach(fault ->
                        fault.effects().keySet().forEach(it -> kinds.put(it, fault.kind())));
        var victims = new LinkedHashMap<String, List<String>>();
        for (var host : down) {
            var status = run.timeline().statusAt(host, time);
            var kind =
                    status.map(it -> kinds.get(it.entry()))
                            .orElse(
                                    status.filter(it -> it.exitCode().isPresent()).isPresent()
                                            ? "exit"
                                            : "loss");
            victims.computeIfAbsent(kind, _ -> new ArrayList<>()).add(host);
        }
        var causes = new ArrayList<String>();
        victims.forEach(
                (kind, hosts) -> causes.add(Wording.fault(kind, Wording.some(hosts, "host"))));
        return causes;
    }

    Optional<Mechanism> explain(BelievedQuorum.NoQuorum loss) {
        var beliefs = run.readBeliefs();
        var declarations = new Declarations(run, beliefs);
        long time = run.trace().get(loss.entry()).time().nanos();
        var failed = new LinkedHashMap<String, Integer>();
        for (var change : beliefs.changes()) {
            if (change.entry() <= loss.entry() && change.failedDelta() > 0) {
                failed.put(change.host(), change.entry());
            } else if (change.entry() <= loss.entry() && change.failedDelta() < 0) {
                failed.remove(change.host());
            }
        }
        var wrong = failed.values().stream().filter(declarations::isFalse).toList();
        var count =
                "The quorum was lost when %s of %s stood declared failed"
                        .formatted(
                                Quantity.count(failed.size()),
                                Quantity.count(loss.watched(), "host"));
        if (!wrong.isEmpty()) {
            var cause = declarations.explain(wrong);
            return Optional.of(
                    new Mechanism(
                            List.of(
                                    cause.sentences().getFirst(),
                                    "%s, %s of them while up."
                                            .formatted(count, Quantity.count(wrong.size()))),
                            cause.loop(),
                            cause.settings(),
                            cause.lead(),
                            cause.hosts(),
                            cause.entries()));
        }
        var suspects = failed.isEmpty() ? beliefs.watchedHosts() : List.copyOf(failed.keySet());
        var down = suspects.stream().filter(it -> !run.timeline().isUp(it, time)).toList();
        var causes = causesOfOutage(down, time);
        if (run.timeline()
                .networkPartitionAt(time)
                .filter(it -> !it.isFullyConnected())
                .isPresent()) {
            causes.add(Wording.cut(run.timeline().faults(), time));
        }
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        var lead =
                failed.isEmpty()
                        ? run.trace().get(loss.entry()).actor() + " was the last to lose its quorum"
                        : count;
        return Optional.of(
                Mechanism.of("%s, after %s.".formatted(lead, Wording.some(causes, "fault"))));
    }
}
