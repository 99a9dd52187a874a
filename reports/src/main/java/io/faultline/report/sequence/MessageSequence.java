package io.faultline.report.sequence;

import io.faultline.model.entity.ChangeRecorder;
import io.faultline.model.entity.StateRecorder.Point;
import io.faultline.model.entity.StateRecorder.Variable;
import io.faultline.model.observation.EntityObserved.InvariantViolated;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.mechanism.Mechanism;
import io.faultline.report.program.Evidence;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.HostStatus;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Verdict;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps that led to the first violation of a run; without one, the steps around its first
/// fault.
public final class MessageSequence {
    private static final int MAX_OPERATIONS = 5;
    private static final int MAX_CHANGED_STEPS = 6;
    private static final int MAX_LINE_LENGTH = 300;
    private static final int MAX_VALUE_LENGTH = 60;
    private static final long AFTER_FAULT_NANOS = Duration.ofSeconds(2).toNanos();

    private final EntityDetails details;
    private final EntityDetails.Messages messages;
    private final Optional<Judgement> violation;
    private final int witness;
    private final ChangeRecorder.History changes;

    /// Present after a violation of liveness, and for hints without a violation.
    private final Optional<Stall> stall;

    private final boolean isOfMechanism;
    private final StepSelection selection;
    private final List<String> lanes;

    /// @param mechanism present if it names steps, which are then shown instead of a cycle
    public MessageSequence(
            EntityDetails details,
            Verdict verdict,
            ClientHistory history,
            Optional<Mechanism> mechanism) {
        this.details = details;
        messages = details.messages();
        var timeline = new RunTimeline(messages.trace());
        violation = verdict.violations().stream().findFirst();
        var anomaly = violation.flatMap(Judgement::anomaly);
        witness = violation.map(Judgement::witness).orElse(OptionalInt.empty()).orElse(-1);
        changes =
                witness >= 0
                                && messages.trace().get(witness).what()
                                        instanceof InvariantViolated(var name, _)
                        ? details.changes(name, witness)
                        : ChangeRecorder.History.NONE;
        boolean mayLoop =
                violation
                        .map(it -> it.concern() == Concern.LIVENESS)
                        .orElse(!verdict.hints().isEmpty());
        stall =
                Optional.of(timeline)
                        .filter(it -> mayLoop && !it.hosts().isEmpty())
                        .map(it -> new Stall(messages, it, changes));
        var witnesses = new ArrayList<>(List.of(lastEntry(timeline)));
        anomaly.ifPresent(found ->
                history.calls().stream()
                        .filter(it -> found.calls().contains(it.invocationIndex()))
                        .limit(MAX_OPERATIONS)
                        .forEach(call -> {
                            call.endIndex().filter(it -> it <= witness).ifPresent(witnesses::add);
                            witnesses.add(call.invocationIndex());
                        }));
        var hosts =
                Stream.concat(
                                timeline.changes().stream().map(HostStatus::host),
                                messages.actorsByNode().values().stream().sorted())
                        .distinct()
                        .toList();
        var involved =
                Stream.concat(
                                timeline.faults().stream()
                                        .flatMap(it -> it.effects().values().stream())
                                        .filter(timeline.hosts()::contains),
                                hosts.stream())
                        .distinct()
                        .toList();
        isOfMechanism = mechanism.isPresent();
        if (isOfMechanism) {
            selection =
                    new StepSelection(
                            messages, timeline, mechanism.get().entries(), mechanism.get().hosts());
        } else {
            selection =
                    new StepSelection(
                            messages,
                            timeline,
                            witnesses,
                            changes.changes().reversed().stream()
                                    .map(ChangeRecorder.Change::entry)
                                    .distinct()
                                    .limit(MAX_CHANGED_STEPS)
                                    .toList(),
                            anomaly.isPresent() ? List.of() : involved);
            stall.ifPresent(
                    it -> it.repetitions().forEach(repeated -> selection.add(repeated.second())));
        }
        lanes =
                Stream.concat(hosts.stream(), selection.lanes().stream())
                        .filter(selection.lanes()::contains)
                        .distinct()
                        .toList();
    }

    /// The witness of a liveness violation only marks its beginning.
    private int lastEntry(RunTimeline timeline) {
        var trace = messages.trace();
        if (witness >= 0 && violation.orElseThrow().concern() == Concern.SAFETY) {
            return witness;
        }
        long begin = witness >= 0 ? trace.get(witness).time().nanos() : timeline.firstFaultNanos();
        // The steps of the cycle are added one by one.
        long until =
                stall.isPresent()
                        ? stall.get().since()
                        : Math.min(begin, Long.MAX_VALUE - AFTER_FAULT_NANOS) + AFTER_FAULT_NANOS;
        int last = trace.size() - 1;
        while (last > 0 && trace.get(last).time().nanos() > until) {
            last--;
        }
        return last;
    }

    /// The steps that led directly to a violation of safety, with what they changed; empty without
    /// one.
    public Optional<Evidence.Lines> directCauses() {
        var causes =
                steps().stream()
                        .filter(it -> isDirectCause(it) && it.type() != Step.Type.OPERATION)
                        .toList();
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        var lines =
                causes.stream()
                        .map(it ->
                                new Evidence.Line(
                                        it.index(),
                                        it.entry().time(),
                                        "",
                                        shorten(describe(it)) + describeChanges(it)))
                        .toList();
        return Optional.of(new Evidence.Lines(lines, 0));
    }

    /// A line for each variable of the invariant that last changed in a step.
    private String describeChanges(Step step) {
        return changes.changes().stream()
                .filter(it -> it.entry() == step.index())
                .map(it ->
                        "\n  "
                                + describeDelay(it, step)
                                + it.host()
                                + "."
                                + describe(it.variable()))
                .collect(Collectors.joining());
    }

    /// The end of a sleep is no step, and may belong to an earlier handler.
    private static String describeDelay(ChangeRecorder.Change change, Step step) {
        long delay = change.time().nanos() - step.time();
        return delay == 0 ? "" : Quantity.time(delay) + " later: ";
    }

    /// What was last achieved before a violation of liveness.
    public Optional<Evidence.Lines> lastProgress() {
        return stall.flatMap(Stall::progress);
    }

    /// The steps that have repeated since then.
    public Optional<Evidence.Lines> cycle() {
        return stall.map(it -> it.cycle(details));
    }

    static String describe(Variable variable) {
        return shorten(StateChange.describe(variable, MAX_VALUE_LENGTH));
    }

    static String shorten(String line) {
        return SequenceDiagram.shorten(line, MAX_LINE_LENGTH);
    }

    String describe(Step step) {
        return step.description(details);
    }

    Optional<Judgement> violation() {
        return violation;
    }

    List<Step> steps() {
        return selection.steps();
    }

    /// Goes through all steps of the run until the last chosen one.
    void forEachStep(Consumer<Step> action) {
        int last = steps().getLast().index();
        for (int i = 0; i <= last; i++) {
            Step.of(messages.trace().get(i), messages.actorsByNode()).ifPresent(action);
        }
    }

    List<String> lanes() {
        return lanes;
    }

    boolean isWitness(Step step) {
        return step.index() == witness;
    }

    /// Whether a step is a direct cause, or one that the mechanism names.
    boolean isMarked(Step step) {
        return isOfMechanism ? selection.isDirectCause(step) : isDirectCause(step);
    }

    private boolean isDirectCause(Step step) {
        return witness >= 0
                && violation.orElseThrow().concern() == Concern.SAFETY
                && selection.isDirectCause(step);
    }

    /// The entities whose state a step shows.
    List<Point> points(Step step) {
        return lanes.stream()
                .filter(it -> isWitness(step) || it.equals(step.lane()))
                .map(it -> new Point(step.index(), it))
                .toList();
    }

    Map<Point, List<Variable>> states() {
        return details.states(steps().stream().flatMap(it -> points(it).stream()).toList());
    }
}
