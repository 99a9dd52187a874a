package io.faultline.report.invariant;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.ByAuthority;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.model.observation.Observed.QuorumRestored;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Aside;
import io.faultline.report.course.Course;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks invariants over a trace, one leadership term (mandate) at a time. When a new controller
/// takes over, its predecessor's work ends, whether or not the trace records that, and only the
/// view of the shards carries over. Invariants about a controller's decisions are therefore checked
/// per term; invariants about the ground truth are checked once over the whole run.
public final class TermInvariants {

    private final Trace controllerTrace;
    // By the name of the invariant.
    private final Map<String, List<Watched>> checksByInvariant = new HashMap<>();

    /// @param termStartEntry the first entry of the term
    private record Watched(int termStartEntry, Breaches breaches) {}

    private TermInvariants(Trace controllerTrace) {
        this.controllerTrace = controllerTrace;
    }

    /// Like [Invariant#check], but subscribes to a shared replay that the caller reads afterwards.
    public static TermInvariants watch(
            Course course, Rules rules, Collection<? extends Invariant> invariants) {
        var trace = course.trace();
        var mandates = new TermInvariants(trace);
        var begins = termStartEntries(trace);
        var each = new ArrayList<Invariant>();
        for (var invariant : invariants) {
            if (begins.isEmpty() || invariant.isOfTruth()) {
                mandates.watch(course, 0, rules, invariant);
            } else {
                each.add(invariant);
            }
        }
        for (int i = 0; i <= begins.size() && !each.isEmpty(); i++) {
            int begin = i == 0 ? 0 : begins.get(i - 1);
            int end = i == begins.size() ? trace.size() : begins.get(i);
            var part = new Course(mandates.traceBetween(begin, end));
            each.forEach(invariant -> mandates.watch(part, begin, rules, invariant));
            part.read();
        }
        return mandates;
    }

    private void watch(Course course, int begin, Rules rules, Invariant invariant) {
        var its = new Watched(begin, new Breaches());
        checksByInvariant.computeIfAbsent(invariant.key(), _ -> new ArrayList<>()).add(its);
        invariant.watch(course, rules, its.breaches);
    }

    /// The entries at which a term begins after a term in which the controller did any work.
    private static List<Integer> termStartEntries(Trace trace) {
        var begins = new ArrayList<Integer>();
        boolean hasWorked = false;
        for (var entry : trace.only(ByAuthority.class)) {
            if (!(entry.what() instanceof MandateTaken)) {
                hasWorked |= isControllerWork(entry.what());
            } else if (hasWorked) {
                begins.add(entry.index());
                hasWorked = false;
            }
        }
        return begins;
    }

    /// The trace from the controller's viewpoint.
    public Trace controllerTrace() {
        return controllerTrace;
    }

    /// Whether one of the invariants holds.
    public boolean holds(Invariant invariant) {
        return violations(invariant).isEmpty();
    }

    /// The violations of one of the invariants, in trace order.
    List<Violation> violations(Invariant invariant) {
        var violations = new ArrayList<Violation>();
        for (var its : checksByInvariant.getOrDefault(invariant.key(), List.of())) {
            for (var violation : its.breaches.violations()) {
                if (violation.entry() >= its.termStartEntry) {
                    violations.add(violation);
                }
            }
        }
        return violations;
    }

    /// An invariant's result in the last term.
    Breaches lastTermBreaches(Invariant invariant) {
        return checksByInvariant.get(invariant.key()).getLast().breaches;
    }

    /// The trace up to `end`, with the controllers' work before `begin` hidden.
    private Trace traceBetween(int begin, int end) {
        var told = new Retelling();
        for (int i = 0; i < end; i++) {
            var entry = controllerTrace.get(i);
            boolean isOver = i < begin && isControllerWork(entry.what());
            told.add(entry, isOver ? new Aside(entry.what()) : entry.what());
        }
        return told.trace();
    }

    private static boolean isControllerWork(Observation what) {
        return what instanceof ByAuthority
                && !(what instanceof StatusChanged
                        || what instanceof QuorumLost
                        || what instanceof QuorumRestored);
    }
}
