package io.faultline.report.course;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;
import io.faultline.model.fault.FaultProvedSignificant;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultInjected.Strength;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.Observed.HandlersMet;
import io.faultline.model.observation.Observed.HandlersParted;
import io.faultline.model.observation.Observed.LeadInReach;
import io.faultline.model.observation.Observed.LeadOutOfReach;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.QuorumBack;
import io.faultline.model.observation.Observed.QuorumGone;
import io.faultline.report.timeline.InjectionId;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Finds the faults of a model that explain nothing: they had no effect, or their [Strength] is
/// negligible. Liveness diagnoses read a trace without them, so that such a fault can neither hide
/// a finding nor cause one.
public final class NegligibleFaults {

    /// The observations of which nodes can work together.
    private static final List<Class<?>> GROUND_TRUTH =
            List.of(
                    NodePaused.class,
                    NodeResumed.class,
                    PartitionDown.class,
                    PartitionUp.class,
                    QuorumGone.class,
                    QuorumBack.class,
                    LeadOutOfReach.class,
                    LeadInReach.class,
                    HandlersParted.class,
                    HandlersMet.class);

    /// Takes the place of an observation of a negligible fault.
    private record Hidden(Observation what) implements Observation {}

    private final Trace trace;
    private final Map<InjectionId, Integer> effects = new HashMap<>(); // never iterated
    private final Map<InjectionId, Integer> ends = new HashMap<>(); // never iterated
    private final TreeSet<Integer> truths = new TreeSet<>();
    private final BitSet entries = new BitSet();
    private final Set<InjectionId> injections = new HashSet<>(); // never iterated

    /// Finds those of a run that is over.
    public NegligibleFaults(Trace trace) {
        this.trace = trace;
        if (!trace.has(FaultInjected.class)) {
            return;
        }
        for (var entry : trace.only(FaultTookEffect.class, FaultHealed.class)) {
            if (entry.what() instanceof FaultTookEffect effect) {
                effects.put(InjectionId.of(effect), entry.index());
            } else {
                ends.put(InjectionId.of((FaultHealed) entry.what()), entry.index());
            }
        }
        trace.only(GROUND_TRUTH).forEach(entry -> truths.add(entry.index()));
        var proved = trace.all(FaultProvedSignificant.class).toList();
        for (var entry : trace.only(FaultInjected.class)) {
            var fault = (FaultInjected) entry.what();
            if (fault.strength() != Strength.UNRATED) {
                examine(
                        entry,
                        InjectionId.of(fault),
                        fault.strength() == Strength.NEGLIGIBLE
                                && !proved.contains(
                                        new FaultProvedSignificant(
                                                fault.fault(), fault.occurrence())));
            }
        }
    }

    private void examine(Trace.Entry begin, InjectionId id, boolean isNegligible) {
        if (!isNegligible && effects.containsKey(id)) {
            return;
        }
        var end = trace.get(ends.getOrDefault(id, begin.index()));
        int last =
                ends.containsKey(id) || isNegligible
                        ? trace.lastAtTimeOf(end).index()
                        : trace.size();
        var meanwhile = truths.subSet(begin.index(), true, last, true);
        var own = new ArrayList<Integer>();
        for (int index : meanwhile) {
            var change = trace.get(index);
            // A clock fault restarts all timers, so anything later seems to follow from it.
            var cause = change.time().equals(begin.time()) || !isNegligible ? begin : end;
            boolean mayFollow = !isNegligible || change.time().equals(cause.time());
            if (mayFollow && follows(change, cause)) {
                own.add(index);
            }
        }
        // A brief pause or cut can be left out only as a whole, and if nothing else interleaves.
        boolean isSeparable =
                isNegligible && ends.containsKey(id) && own.size() == meanwhile.size();
        if (own.isEmpty() || isSeparable) {
            injections.add(id);
            own.forEach(entries::set);
            entries.set(begin.index());
            entries.set(end.index());
            entries.set(effects.getOrDefault(id, begin.index()));
        }
    }

    /// Whether the beginning or end of a fault is among the causes of an entry.
    private boolean follows(Trace.Entry entry, Trace.Entry fault) {
        var at = entry;
        while (at.cause() >= fault.index()) {
            at = trace.get(at.cause());
        }
        return at.index() == fault.index();
    }

    /// Whether an injection is one of them.
    public boolean contains(InjectionId injection) {
        return injections.contains(injection);
    }

    /// A trace in which they do not show. Every entry keeps its index, and the trace is copied only
    /// if there are any.
    public static Trace hiddenIn(Trace trace) {
        var hidden = new NegligibleFaults(trace).entries;
        if (hidden.isEmpty()) {
            return trace;
        }
        return Retelling.of(
                trace, it -> hidden.get(it.index()) ? new Hidden(it.what()) : it.what());
    }
}
