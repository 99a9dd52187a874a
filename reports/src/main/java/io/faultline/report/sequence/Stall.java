package io.faultline.report.sequence;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.entity.ChangeRecorder;
import io.faultline.model.history.Returned;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How entities have failed to make progress: what they last achieved, and what they have repeated
/// since. What repeated about as often at the healthy start, such as heartbeats, is left out.
final class Stall {
    private static final int MIN_REPETITIONS = 3;
    private static final int MAX_CYCLE_STEPS = 16;
    private static final int MAX_CHANGES = 8;

    /// A step is part of a loop if it has become more frequent by more than this factor.
    private static final int MIN_GROWTH = 2;

    private final List<Line> progress = new ArrayList<>();
    private final List<Repetition> cycle;
    private final long since;
    private final boolean isIdle;

    /// The steps of one kind between the same entities.
    ///
    /// @param second shows the cycle once it has settled
    record Repetition(Step second, SimTime from, SimTime until, int count) {}

    private record StepKind(Step.Type type, String lane, String sender, String label) {

        /// The same between any entities, because a change of roles makes no loop.
        StepKind anywhere() {
            return new StepKind(type, "", "", label);
        }
    }

    /// Counts the steps of one kind. It keeps none, because a large run has millions.
    private static final class Occurrences {
        int count;
        int secondIndex;
        long firstTime;
        long lastTime;

        void add(Step step) {
            if (count++ == 0) {
                firstTime = step.time();
            }
            lastTime = step.time();
            if (count == 2) {
                secondIndex = step.index();
            }
        }

        Repetition toRepetition(EntityDetails.Messages messages) {
            var second = Step.of(messages.trace().get(secondIndex), messages.actorsByNode());
            return new Repetition(
                    second.orElseThrow(), new SimTime(firstTime), new SimTime(lastTime), count);
        }
    }

    Stall(EntityDetails.Messages messages, RunTimeline timeline, ChangeRecorder.History history) {
        var trace = messages.trace();
        history.lastTrue()
                .ifPresent(it ->
                        progress.add(
                                new Line(0, it, "", "the invariant is true for the last time")));
        var changes = history.changes();
        for (var change :
                changes.subList(Math.max(0, changes.size() - MAX_CHANGES), changes.size())) {
            progress.add(
                    new Line(
                            change.entry(),
                            change.time(),
                            "",
                            change.host() + ": " + MessageSequence.describe(change.variable())));
        }
        var lastSuccess = lastSuccess(messages);
        lastSuccess.ifPresent(it ->
                progress.add(
                        new Line(
                                it.index(),
                                it.entry().time(),
                                "",
                                it.lane() + ": the last call that succeeds")));
        progress.sort(Comparator.comparing(Line::time));
        long end = trace.get(trace.size() - 1).time().nanos();
        var lastProgress =
                history.lastTrue()
                        .or(() -> lastSuccess.map(it -> it.entry().time()))
                        .map(SimTime::nanos);
        long lastGood = lastProgress.orElse(0L);
        // An invariant that keeps turning false has no last progress; its cycle follows the faults.
        since =
                end - lastGood < (end - timeline.lastChangeOfFaults()) / 2
                        ? timeline.lastChangeOfFaults()
                        : Math.max(lastGood, timeline.lastChangeOfFaults());
        var repeated = repeatedIn(messages, since, end);
        isIdle = repeated.isEmpty();
        long healthyUntil =
                Math.min(timeline.firstFaultNanos(), Math.min(since, lastProgress.orElse(since)));
        var usual = rates(repeatedIn(messages, 0, healthyUntil), healthyUntil);
        var rates = rates(repeated, end - since);
        repeated.keySet()
                .removeIf(it ->
                        rates.get(it.anywhere())
                                <= MIN_GROWTH * usual.getOrDefault(it.anywhere(), 0.0));
        // The rarest say most.
        cycle =
                repeated.values().stream()
                        .sorted(Comparator.comparingInt(it -> it.count))
                        .limit(MAX_CYCLE_STEPS)
                        .sorted(Comparator.comparingInt(it -> it.secondIndex))
                        .map(it -> it.toRepetition(messages))
                        .toList();
    }

    private static Optional<Step> lastSuccess(EntityDetails.Messages messages) {
        Trace.Entry last = null;
        for (var entry : messages.trace().only(Returned.class)) {
            last = entry;
        }
        return last == null ? Optional.empty() : Step.of(last, messages.actorsByNode());
    }

    /// The steps that repeat in a period, and go on in its last half.
    private static Map<StepKind, Occurrences> repeatedIn(
            EntityDetails.Messages messages, long from, long to) {
        var byKind = new LinkedHashMap<StepKind, Occurrences>();
        for (var entry : messages.trace()) {
            if (entry.time().nanos() <= from || entry.time().nanos() > to) {
                continue;
            }
            var step = Step.of(entry, messages.actorsByNode()).orElse(null);
            if (step != null && step.type() != Step.Type.OPERATION) {
                var kind = new StepKind(step.type(), step.lane(), step.sender(), step.label());
                byKind.computeIfAbsent(kind, _ -> new Occurrences()).add(step);
            }
        }
        byKind.values()
                .removeIf(it -> it.count < MIN_REPETITIONS || it.lastTime <= (from + to) / 2);
        return byKind;
    }

    private static Map<StepKind, Double> rates(Map<StepKind, Occurrences> repeated, long nanos) {
        var rates = new LinkedHashMap<StepKind, Double>();
        repeated.forEach(
                (kind, it) -> rates.merge(kind.anywhere(), (double) it.count / nanos, Double::sum));
        return rates;
    }

    /// From when on nothing more was achieved, in nanoseconds.
    long since() {
        return since;
    }

    List<Repetition> repetitions() {
        return cycle;
    }

    Optional<Lines> progress() {
        return progress.isEmpty() ? Optional.empty() : Optional.of(new Lines(progress, 0));
    }

    Lines cycle(EntityDetails details) {
        if (cycle.isEmpty()) {
            var text =
                    isIdle
                            ? "nothing repeats: the entities are idle"
                            : "nothing repeats more often than at the start of the run";
            return new Lines(List.of(new Line(0, new SimTime(since), "", text)), 0);
        }
        var lines = new ArrayList<Line>();
        for (var it : cycle) {
            var text =
                    "%s (%s from %s to %s)"
                            .formatted(
                                    MessageSequence.shorten(it.second.description(details)),
                                    Quantity.count(it.count, "time"),
                                    Quantity.instant(it.from.nanos()),
                                    Quantity.instant(it.until.nanos()));
            lines.add(new Line(it.second.index(), it.second.entry().time(), "", text));
        }
        return new Lines(lines, 0);
    }
}
