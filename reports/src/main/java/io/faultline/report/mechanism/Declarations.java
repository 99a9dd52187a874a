package io.faultline.report.mechanism;

import static io.faultline.report.text.Quantity.time;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.entity.Silence;
import io.faultline.model.observation.EntityObserved.BeliefChanged;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.model.observation.EntityObserved.TimerFired;
import io.faultline.report.belief.BeliefHistory;
import io.faultline.report.timeline.Culprits;
import io.faultline.report.timeline.Interval;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Why entities declared hosts failed that were up: what these were doing during their silence.
record Declarations(HostRun run, BeliefHistory beliefs) {

    /// A message that a declaration has caused is this few causes away from it.
    private static final int MAX_HOPS = 4;

    /// Whether an entry declares a host failed that was up and reachable throughout its silence.
    boolean isFalse(int entry) {
        return beliefs.silenceAt(entry)
                .filter(it -> !beliefs.wasOut(peer(entry), it.since(), nanos(entry)))
                .isPresent();
    }

    /// The first of the declarations with the commonest cause.
    ///
    /// @param entries false declarations, at least one
    Mechanism explain(List<Integer> entries) {
        var jammed = entries.stream().filter(it -> jam(it).isPresent()).toList();
        if (2 * jammed.size() > entries.size()) {
            return jammed(jammed);
        }
        var alike =
                Sample.commonest(
                        entries,
                        it ->
                                work(it).map(work ->
                                        List.of(work.step(), work.host().equals(peer(it)))));
        int first = alike.getFirst();
        var work = work(first);
        if (work.isEmpty()) {
            return cast(Mechanism.of(idle(first)), first);
        }
        var mechanism = overworked(first);
        int last = alike.getLast();
        boolean isLoop = trigger(work(last).orElseThrow()).filter(this::isFalse).isPresent();
        return mechanism.failingInLoop(
                isLoop ? alike.size() : 0,
                "host is declared failed",
                work.get().step()
                        + " keeps "
                        + (work.get().host().equals(peer(first)) ? "another" : "a watcher")
                        + " busy",
                "messages are late");
    }

    private Mechanism overworked(int entry) {
        var work = work(entry).orElseThrow();
        var trigger = trigger(work);
        var mechanism = Mechanism.of(busy(entry));
        if (trigger.isPresent()) {
            mechanism =
                    mechanism
                            .followedBy(
                                    "That work began because %s had been declared failed."
                                            .formatted(peer(trigger.get())))
                            .naming(peer(trigger.get()));
        }
        var steps =
                Stream.of(Optional.of(entry), start(work).map(Trace.Entry::index), trigger)
                        .flatMap(Optional::stream)
                        .toList();
        return cast(mechanism.naming(work.host()), entry).citing(steps);
    }

    /// Names the host of a declaration, and the entity that made it.
    private Mechanism cast(Mechanism mechanism, int entry) {
        return mechanism.naming(peer(entry), run.trace().get(entry).actor()).citing(List.of(entry));
    }

    /// The work and the transfers for which a host was declared failed, or declared another so.
    List<Culprits.Busy> busyPeriods(String host) {
        var periods = new LinkedHashMap<Long, Culprits.Busy>();
        for (var change : beliefs.changes()) {
            int entry = change.entry();
            if (periods.size() == Culprits.MAX_PERIODS) {
                break;
            }
            boolean isInvolved = change.host().equals(host) || change.believer().equals(host);
            if (!isInvolved || !change.isDeclaration() || !isFalse(entry)) {
                continue;
            }
            var declaration = run.trace().get(entry);
            if (jam(entry).isPresent() && change.host().equals(host)) {
                var congestion = jam(entry).get().congestion();
                periods.computeIfAbsent(
                        congestion.since(),
                        it ->
                                new Culprits.Busy(
                                        new Interval(it, change.time()),
                                        "waits behind " + congestion.heaviest().method(),
                                        String.join(" ", jammed(List.of(entry)).sentences()),
                                        declaration));
            } else if (work(entry).orElse(null) instanceof Silence.Work work
                    && work.host().equals(host)) {
                periods.computeIfAbsent(
                        work.from(),
                        it ->
                                new Culprits.Busy(
                                        new Interval(it, work.to()),
                                        work.step().isEmpty() ? "busy" : "busy in " + work.step(),
                                        String.join(" ", overworked(entry).sentences()),
                                        declaration));
            }
        }
        return List.copyOf(periods.values());
    }

    private Optional<Silence.Jam> jam(int entry) {
        return beliefs.silenceAt(entry).orElseThrow().jam();
    }

    private Mechanism jammed(List<Integer> entries) {
        int first = entries.getFirst();
        var jam = jam(first).orElseThrow();
        var load = jam.congestion().heaviest();
        var believer = run.trace().get(first).actor();
        var mechanism =
                Mechanism.of(
                                "The heartbeats of %s waited at the %s port of %s, behind %s."
                                        .formatted(
                                                peer(first),
                                                jam.isOutgoing() ? "outgoing" : "incoming",
                                                jam.machine(),
                                                Bottlenecks.describe(load)),
                                "So %s got none %s, and declared it failed although it was up."
                                        .formatted(believer, silence(first)))
                        .blaming("concurrency", "maxConcurrent", "network.bulk")
                        .with(new Mechanism.Blocker(load.method()));
        // More data were sent after a live host had been declared failed.
        boolean isLoop =
                entries.stream()
                        .map(it -> jam(it).orElseThrow())
                        .anyMatch(it ->
                                it.congestion().since() >= nanos(first)
                                        || it.machine().equals(jam.machine())
                                                && it.congestion().heaviest().bytes()
                                                        > load.bytes());
        return cast(mechanism, first)
                .failingInLoop(
                        isLoop ? entries.size() : 0,
                        "host is declared failed",
                        load.method() + " fills a port",
                        "heartbeats are late");
    }

    /// Work explains a silence if it fills most of it.
    private Optional<Silence.Work> work(int entry) {
        var silence = beliefs.silenceAt(entry).orElseThrow();
        return silence.work()
                .filter(it ->
                        2 * (it.to() - Math.max(it.from(), silence.since()))
                                >= nanos(entry) - silence.since());
    }

    private String busy(int entry) {
        var work = work(entry).orElseThrow();
        var believer = run.trace().get(entry).actor();
        var doing =
                "%s had been busy %s%s for %s"
                        .formatted(
                                work.host(),
                                work.step().isEmpty() ? "" : "in ",
                                work.step(),
                                time(work.to() - work.from()));
        if (!beliefs.silenceAt(entry).orElseThrow().isDirect()) {
            return "%s without a break when %s declared %s failed, although it was up."
                    .formatted(
                            doing, believer, work.host().equals(peer(entry)) ? "it" : peer(entry));
        }
        return work.host().equals(peer(entry))
                ? "%s, so %s got no heartbeat from it %s and declared it failed although it was up."
                        .formatted(doing, believer, silence(entry))
                : "%s, so it handled no message from %s %s and declared it failed although it was up."
                        .formatted(doing, peer(entry), silence(entry));
    }

    private String idle(int entry) {
        var silence = beliefs.silenceAt(entry).orElseThrow();
        var believer = run.trace().get(entry).actor();
        if (!silence.isDirect()) {
            return "%s declared %s failed although it was up and reachable."
                    .formatted(believer, peer(entry));
        }
        boolean isUnsent = !silence.mayBeNetwork() && silence.work().isEmpty();
        return "%s got no heartbeat from %s %s and declared it failed, although it was up%s."
                .formatted(
                        believer,
                        peer(entry),
                        silence(entry),
                        isUnsent ? ", not busy, and the network lost none" : "");
    }

    /// As in `within its timeout of 1.000s`.
    private String silence(int entry) {
        long silent = nanos(entry) - beliefs.silenceAt(entry).orElseThrow().since();
        return beliefs.timeout()
                .filter(it -> it <= silent)
                .map(it -> "within its timeout of " + time(it))
                .orElse("for at least " + time(silent));
    }

    /// The message with which some work began.
    private Optional<Trace.Entry> start(Silence.Work work) {
        return run.between(work.from(), work.to())
                .filter(it ->
                        it.actor().equals(work.host())
                                && it.what() instanceof MessageReceived message
                                && message.method().equals(work.step()))
                .findFirst();
    }

    /// The declaration that started some work: directly before it, or through a message.
    private Optional<Integer> trigger(Silence.Work work) {
        var start = start(work);
        if (start.isEmpty()) {
            return run.between(work.from(), work.from())
                    .filter(it -> it.actor().equals(work.host()) && isDeclaration(it))
                    .findFirst()
                    .map(Trace.Entry::index);
        }
        var at = start.get();
        for (int hops = 0; hops < MAX_HOPS && at.cause() != Trace.NO_CAUSE; hops++) {
            at = run.trace().get(at.cause());
            if (isDeclaration(at)) {
                return Optional.of(at.index());
            }
            if (at.what() instanceof TimerFired) {
                break;
            }
        }
        return Optional.empty();
    }

    private static boolean isDeclaration(Trace.Entry entry) {
        return entry.what() instanceof BeliefChanged it && it.status() == PartitionStatus.FAILED;
    }

    String peer(int entry) {
        return ((BeliefChanged) run.trace().get(entry).what()).peer();
    }

    private long nanos(int entry) {
        return run.trace().get(entry).time().nanos();
    }
}
