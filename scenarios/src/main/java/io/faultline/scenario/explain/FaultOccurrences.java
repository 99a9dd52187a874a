package io.faultline.scenario.explain;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.fault.ImpactCategory;
import io.faultline.model.observation.Observed.ActionTaken;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.DropCause;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.Observed.HandlersParted;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.report.course.Course;
import io.faultline.report.timeline.InjectionId;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// An index of the fault injections in a trace, for failure explanations: when each began and
/// ended, which shards it targeted, and its [ImpactCategory], such as message loss or a crash. The
/// impact is declared by the fault's kind, or else inferred from the trace.
final class FaultOccurrences {

    private final List<Blow> injections = new ArrayList<>();

    /// One injection of a fault.
    static final class Blow {
        private final FaultInjected fault;
        private final Trace.Entry injectionEntry;
        private final Optional<Set<ImpactCategory>> declaredImpacts;
        private final Set<ImpactCategory> observedImpacts = EnumSet.noneOf(ImpactCategory.class);
        private final Set<PartitionId> cutOffShards = new HashSet<>(); // looked up, never iterated
        private int effectIndex = Integer.MAX_VALUE;
        private Optional<Trace.Entry> endEntry = Optional.empty();

        private Blow(FaultInjected fault, Trace.Entry injectionEntry) {
            this.fault = fault;
            this.injectionEntry = injectionEntry;
            this.declaredImpacts = ImpactCategory.of(fault);
        }

        /// The entry in which the fault was injected.
        Trace.Entry injectionEntry() {
            return injectionEntry;
        }

        /// The entry in which the fault ended, if it did.
        Optional<Trace.Entry> endEntry() {
            return endEntry;
        }

        /// Whether the fault has an impact, as declared by its kind or else as observed.
        boolean hasImpact(ImpactCategory impact) {
            return declaredImpacts.orElse(observedImpacts).contains(impact);
        }

        /// Whether the fault has the impact, or nothing is known about its impact.
        boolean mayHaveImpact(ImpactCategory impact) {
            return hasImpact(impact) || declaredImpacts.isEmpty() && observedImpacts.isEmpty();
        }

        /// Whether the fault took effect before entry `until`, and lasted beyond entry `since`.
        boolean isActiveBetween(int since, int until) {
            return effectIndex < until && endEntry.map(entry -> entry.index() > since).orElse(true);
        }

        /// Whether the fault targets any of the shards. A fault without targets may affect all.
        boolean targetsAnyOf(Collection<PartitionId> partitions) {
            return fault.targets().isEmpty() || !Collections.disjoint(fault.targets(), partitions);
        }

        /// Ends the fault when the last shard that it cut off is back, even without a heal event.
        private void onShardBack(PartitionId partition, Trace.Entry entry) {
            if (cutOffShards.remove(partition) && cutOffShards.isEmpty() && endEntry.isEmpty()) {
                endEntry = Optional.of(entry);
            }
        }
    }

    private FaultOccurrences() {}

    /// Builds the index from a trace that records messages.
    static FaultOccurrences in(Trace trace) {
        var strikes = new FaultOccurrences();
        var open = new HashMap<InjectionId, Blow>(); // looked up, never iterated
        var course = new Course(trace);
        course.on(FaultInjected.class)
                .then((at, it) -> {
                    var blow = new Blow(it, at);
                    strikes.injections.addFirst(blow);
                    open.put(InjectionId.of(it), blow);
                });
        course.on(FaultTookEffect.class)
                .then((at, it) -> open.get(InjectionId.of(it)).effectIndex = at.index());
        course.on(FaultHealed.class)
                .then((at, it) -> open.get(InjectionId.of(it)).endEntry = Optional.of(at));
        course.on(MessageDropped.class)
                .then((at, it) -> {
                    if (it.cause() != DropCause.RECEIVER_DOWN) {
                        causeOfLoss(trace, at, open)
                                .ifPresent(blow -> blow.observedImpacts.add(ImpactCategory.LOSS));
                    }
                });
        course.on(HandlersParted.class)
                .then((at, _) ->
                        causeOfOutage(trace, at, open)
                                .ifPresent(blow -> blow.observedImpacts.add(ImpactCategory.LOSS)));
        course.on(PartitionDown.class)
                .then((at, it) ->
                        causeOfOutage(trace, at, open)
                                .ifPresent(blow -> {
                                    boolean isCut = it.cause() == DownCause.CUT_OFF;
                                    blow.observedImpacts.add(
                                            isCut ? ImpactCategory.LOSS : ImpactCategory.CRASH);
                                    if (isCut) {
                                        blow.endEntry = Optional.empty();
                                        blow.cutOffShards.add(it.partition());
                                    }
                                }));
        course.on(PartitionUp.class)
                .then((at, it) ->
                        strikes.injections.forEach(blow -> blow.onShardBack(it.partition(), at)));
        course.read();
        return strikes;
    }

    /// The fault that took effect, or began, in the very event that lost a message.
    private static Optional<Blow> causeOfLoss(
            Trace trace, Trace.Entry lost, Map<InjectionId, Blow> strikes) {
        return lost.cause() == Trace.NO_CAUSE || !trace.get(lost.cause()).time().equals(lost.time())
                ? Optional.empty()
                : injectionOf(trace.get(lost.cause()).what(), strikes);
    }

    /// The fault that took a shard down or separated handlers; empty if a recovery or an operator
    /// action did.
    private static Optional<Blow> causeOfOutage(
            Trace trace, Trace.Entry entry, Map<InjectionId, Blow> strikes) {
        for (var at = entry; at.cause() != Trace.NO_CAUSE; ) {
            at = trace.get(at.cause());
            var strike = injectionOf(at.what(), strikes);
            if (strike.isPresent()
                    || at.what() instanceof PhaseEntered
                    || at.what() instanceof ActionTaken) {
                return strike;
            }
        }
        return Optional.empty();
    }

    private static Optional<Blow> injectionOf(Observation what, Map<InjectionId, Blow> strikes) {
        return switch (what) {
            case FaultInjected fault -> Optional.of(strikes.get(InjectionId.of(fault)));
            case FaultTookEffect fault -> Optional.of(strikes.get(InjectionId.of(fault)));
            default -> Optional.empty();
        };
    }

    List<Blow> injectionsLatestFirst() {
        return Collections.unmodifiableList(injections);
    }
}
