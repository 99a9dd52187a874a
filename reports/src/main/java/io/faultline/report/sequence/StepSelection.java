package io.faultline.report.sequence;

import io.faultline.model.observation.EntityObserved.UnsyncedWritesLost;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.report.sequence.Step.Type;
import io.faultline.report.timeline.InjectionId;
import io.faultline.report.timeline.RunTimeline;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Chooses the steps that explain one entry of a trace, however long the run is.
///
/// It takes the chains of messages that led directly to that entry, to the operations that
/// contradict each other, and to recent changes of roles. It then goes back through their causal
/// past, and takes only the last steps of each kind, so that heartbeats cannot crowd out a rare
/// message.
final class StepSelection {
    private static final int MAX_LANES = 8;
    private static final int MAX_STEPS = 100;
    private static final int MAX_LINK_STEPS = 25;

    /// With more, the steps that a mechanism names would not be on one screen.
    private static final int MAX_CONTEXT_STEPS = 9;

    private static final int LONG_CHAIN = 8;
    private static final int SHORT_CHAIN = 4;

    private final EntityDetails.Messages messages;
    private final RunTimeline timeline;
    private final SortedMap<Integer, Step> steps = new TreeMap<>();
    private final Set<Integer> directCauses = new HashSet<>();

    /// For each lane, the time until which its steps may have had an influence.
    private final Map<String, Long> horizons = new LinkedHashMap<>();

    private final Map<List<?>, Integer> counts = new HashMap<>();

    private int maxLanes = MAX_LANES;

    /// The steps that were taken only as the last message of their kind on their link.
    private int linkSteps;

    /// @param witnesses the trace indices to explain, the most important first
    /// @param changes the entries at which the state that an invariant reads last changed, likewise
    /// @param involved entities that matter even if they sent nothing to those of the witnesses
    StepSelection(
            EntityDetails.Messages messages,
            RunTimeline timeline,
            List<Integer> witnesses,
            List<Integer> changes,
            List<String> involved) {
        this.messages = messages;
        this.timeline = timeline;
        witnesses.forEach(it -> stepAt(it).ifPresent(step -> addChain(step, LONG_CHAIN)));
        changes.forEach(it -> stepAt(it).ifPresent(step -> addChain(step, SHORT_CHAIN)));
        directCauses.addAll(steps.keySet());
        int last = Collections.max(witnesses);
        involved.stream()
                .limit(involved.size() <= MAX_LANES ? MAX_LANES : MAX_LANES / 2)
                .forEach(it -> extend(it, messages.trace().get(last).time().nanos()));
        for (int i = last; i >= 0 && steps.size() - linkSteps < MAX_STEPS; i--) {
            stepAt(i).ifPresent(this::consider);
        }
        addLostWrites();
    }

    /// Chooses some steps, and the last ones before them among some entities alone.
    StepSelection(
            EntityDetails.Messages messages,
            RunTimeline timeline,
            List<Integer> named,
            List<String> lanes) {
        this.messages = messages;
        this.timeline = timeline;
        int last = Collections.max(named);
        lanes.forEach(it -> extend(it, messages.trace().get(last).time().nanos()));
        maxLanes = horizons.size();
        named.forEach(it -> stepAt(it).ifPresent(this::add));
        directCauses.addAll(steps.keySet());
        for (int i = last; i >= 0 && steps.size() < MAX_CONTEXT_STEPS; i--) {
            stepAt(i).ifPresent(this::consider);
        }
    }

    /// The writes that the entities of the direct causes lost are causes too, with their last
    /// events before the crash.
    private void addLostWrites() {
        var lanes =
                steps().stream()
                        .filter(this::isDirectCause)
                        .map(Step::lane)
                        .collect(Collectors.toSet());
        for (var step : steps()) {
            if (lanes.contains(step.lane()) && step.entry().what() instanceof UnsyncedWritesLost) {
                directCauses.add(step.index());
                eventBefore(step)
                        .ifPresent(it -> {
                            add(it);
                            directCauses.add(it.index());
                        });
            }
        }
    }

    /// Adds a step by itself.
    void add(Step step) {
        if (extend(step.lane(), step.time()) && extend(step.sender(), step.sentAt())) {
            steps.put(step.index(), step);
        }
    }

    List<Step> steps() {
        return List.copyOf(steps.values());
    }

    boolean isDirectCause(Step step) {
        return directCauses.contains(step.index());
    }

    Set<String> lanes() {
        return Collections.unmodifiableSet(horizons.keySet());
    }

    private Optional<Step> stepAt(int index) {
        return Step.of(messages.trace().get(index), messages.actorsByNode());
    }

    /// @return false if there is no room for another lane
    private boolean extend(String lane, long time) {
        boolean hasRoom = horizons.size() < maxLanes || horizons.containsKey(lane);
        if (hasRoom
                && (timeline.hosts().isEmpty()
                        ? !lane.isEmpty()
                        : timeline.hosts().contains(lane))) {
            horizons.merge(lane, time, Math::max);
        }
        return hasRoom;
    }

    private void addChain(Step last, int length) {
        var next = Optional.of(last);
        for (int i = 0; i < length && next.isPresent(); i++) {
            var step = next.get();
            if (!extend(step.lane(), step.time()) || !extend(step.sender(), step.sentAt())) {
                return;
            }
            steps.put(step.index(), step);
            next = step.beginsEvent() && !step.isDelivery() ? Optional.empty() : eventBefore(step);
        }
    }

    /// The event in which a message was sent, or to which another step belongs.
    private Optional<Step> eventBefore(Step step) {
        var trace = messages.trace();
        int cause = step.entry().cause();
        boolean isCauseExact =
                step.isDelivery()
                        && cause >= 0
                        && trace.get(cause).time().nanos() == step.sentAt()
                        && trace.get(cause).actor().equals(step.sender());
        return IntStream.iterate(
                        isCauseExact ? cause : step.index() - 1, it -> it >= 0, it -> it - 1)
                .filter(it ->
                        trace.get(it).actor().equals(step.sender())
                                && trace.get(it).time().nanos() <= step.sentAt())
                .boxed()
                .flatMap(it -> stepAt(it).stream())
                .filter(Step::beginsEvent)
                .findFirst();
    }

    private void consider(Step step) {
        if (!mayHaveMattered(step)
                || step.isMessage()
                        && !extend(step.sender(), step.isDelivery() ? step.sentAt() : -1)) {
            return;
        }
        var kind =
                switch (step.type()) {
                    case CALL, RESPONSE, TIMER -> List.of(step.type(), step.lane(), step.label());
                    case DROP -> List.of(step.type(), step.lane(), step.sender());
                    default -> List.of(step.type(), step.lane());
                };
        int count = counts.merge(kind, 1, Integer::sum);
        var link = List.of(step.type(), step.lane(), step.sender(), step.label());
        boolean isLastOnLink = step.isMessage() && counts.merge(link, 1, Integer::sum) == 1;
        if (count <= quota(step.type())) {
            steps.put(step.index(), step);
            if (count == 1 && (step.type() == Type.ROLE || step.type() == Type.STOP)) {
                addChain(step, step.type() == Type.ROLE ? SHORT_CHAIN : 2);
            }
        } else if (isLastOnLink && linkSteps < MAX_LINK_STEPS) {
            // A round without one of its votes, or its lost message, would suggest another defect.
            steps.put(step.index(), step);
            linkSteps++;
        }
    }

    private static int quota(Type type) {
        return switch (type) {
            case OPERATION -> 0;
            case TIMER, DROP, RESPONSE -> 1;
            case CALL, START, STOP, NOTE, ERROR -> 2;
            case ROLE, NODE -> 3;
            case FAULT -> 10;
        };
    }

    private boolean mayHaveMattered(Step step) {
        return switch (step.entry().what()) {
            case FaultInjected it -> needsRow(InjectionId.of(it));
            case FaultHealed it -> needsRow(InjectionId.of(it));
            default ->
                    step.time() <= horizons.getOrDefault(step.lane(), -1L)
                            || horizons.containsKey(step.lane())
                                    && EnumSet.of(Type.ROLE, Type.START, Type.STOP, Type.NODE)
                                            .contains(step.type());
        };
    }

    /// A crash or a pause shows in its own lane.
    private boolean needsRow(InjectionId fault) {
        return timeline.faults().stream()
                .anyMatch(it ->
                        InjectionId.of(it.injection()).equals(fault) && it.effects().isEmpty());
    }
}
