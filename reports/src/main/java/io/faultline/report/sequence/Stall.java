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
import java.util.Optional;

/// How entities have failed to make progress: what they last achieved, and what they have repeated
/// since.
final class Stall {
    private static final int MIN_REPETITIONS = 3;
    private static final int MAX_CYCLE_STEPS = 16;
    private static final int MAX_CHANGES = 8;

    private final List<Line> progress = new ArrayList<>();
    private final List<Repetition> cycle;
    private final long since;

    /// The steps of one kind between the same entities.
    ///
    /// @param second shows the cycle once it has settled
    record Repetition(Step second, SimTime until, int count) {}

    private record StepKind(Step.Type type, String lane, String sender, String label) {}

    /// Counts the steps of one kind. It keeps none, because a large run has millions.
    private static final class Occurrences {
        int count;
        int secondIndex;
        long lastTime;

        void add(Step step) {
            count++;
            lastTime = step.time();
            if (count == 2) {
                secondIndex = step.index();
            }
        }

        Repetition toRepetition(EntityDetails.Messages messages) {
            var second = Step.of(messages.trace().get(secondIndex), messages.actorsByNode());
            return new Repetition(second.orElseThrow(), new SimTime(lastTime), count);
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
        long lastGood =
                history.lastTrue()
                        .or(() -> lastSuccess.map(it -> it.entry().time()))
                        .map(SimTime::nanos)
                        .orElse(0L);
        // An invariant that keeps turning false has no last progress; its cycle follows the faults.
        since =
                end - lastGood < (end - timeline.lastChangeOfFaults()) / 2
                        ? timeline.lastChangeOfFaults()
                        : Math.max(lastGood, timeline.lastChangeOfFaults());
        cycle = repetitions(messages, end);
    }

    private static Optional<Step> lastSuccess(EntityDetails.Messages messages) {
        Trace.Entry last = null;
        for (var entry : messages.trace().only(Returned.class)) {
            last = entry;
        }
        return last == null ? Optional.empty() : Step.of(last, messages.actorsByNode());
    }

    /// Those that go on in the last half of the time; the rarest say most.
    private List<Repetition> repetitions(EntityDetails.Messages messages, long end) {
        var byKind = new LinkedHashMap<StepKind, Occurrences>();
        for (var entry : messages.trace()) {
            if (entry.time().nanos() <= since) {
                continue;
            }
            var step = Step.of(entry, messages.actorsByNode()).orElse(null);
            if (step != null && step.type() != Step.Type.OPERATION) {
                var kind = new StepKind(step.type(), step.lane(), step.sender(), step.label());
                byKind.computeIfAbsent(kind, _ -> new Occurrences()).add(step);
            }
        }
        return byKind.values().stream()
                .filter(it -> it.count >= MIN_REPETITIONS && it.lastTime > (since + end) / 2)
                .sorted(Comparator.comparingInt(it -> it.count))
                .limit(MAX_CYCLE_STEPS)
                .sorted(Comparator.comparingInt(it -> it.secondIndex))
                .map(it -> it.toRepetition(messages))
                .toList();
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
            return new Lines(
                    List.of(
                            new Line(
                                    0,
                                    new SimTime(since),
                                    "",
                                    "nothing repeats: the entities are idle")),
                    0);
        }
        var lines =
                cycle.stream()
                        .map(it ->
                                new Line(
                                        it.second.index(),
                                        it.second.entry().time(),
                                        "",
                                        "%s (%s, until %s)"
                                                .formatted(
                                                        MessageSequence.shorten(
                                                                it.second.description(details)),
                                                        Quantity.count(it.count, "time"),
                                                        Quantity.inMilliseconds(
                                                                it.until.toString()))))
                        .toList();
        return new Lines(lines, 0);
    }
}
