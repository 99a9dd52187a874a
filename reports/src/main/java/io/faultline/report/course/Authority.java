package io.faultline.report.course;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.ByAuthority;
import io.faultline.model.observation.Observed.HandlerPlaced;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.recovery.Recovery;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides whose beliefs and decisions are read in a run. Several controllers may judge the same
/// partitions, and mixing two views gives one that no controller has. So what the others believe
/// and decide is set [Aside], before metrics, invariants, diagnoses, expectations or figures read
/// the trace.
///
/// By default the controller that holds the mandate is read: that of the latest term. Before any
/// has taken one, it is the first controller that judges and was not announced as a handler.
///
/// Terms can go back when members lose their disks. The model does not let the controller of an
/// earlier term succeed that of a later one, so it is not read, even if both have the same name.
public final class Authority {

    private final Optional<String> name;
    private final Set<String> handlers = new HashSet<>();
    private String holder;
    private long term;
    private boolean holderIsStale;

    private Authority(Optional<String> name) {
        this.name = name;
        this.holder = name.orElse(null);
    }

    /// The controller that holds the mandate, whichever it is at the time.
    public static Authority inCharge() {
        return new Authority(Optional.empty());
    }

    /// The controller of that name, with or without a mandate.
    public static Authority named(String name) {
        return new Authority(Optional.of(name));
    }

    /// A trace as the controller in charge sees the run. Such a trace is returned as it is, and so
    /// is one in which only one controller judges.
    public static Trace inCharge(Trace trace) {
        // Most runs have one controller, and most entries are none of its beliefs and decisions.
        var first = inCharge();
        for (var entry : trace.only(HandlerPlaced.class, ByAuthority.class)) {
            if (first.hear(entry) != entry.what()) {
                return new Reading(trace, inCharge()).trace();
            }
        }
        return trace;
    }

    /// A trace as the controller of that name sees the run.
    public static Trace named(String name, Trace trace) {
        return new Reading(trace, named(name)).trace();
    }

    /// A trace as the controller sees the run whose belief or decision an entry is; if it is none,
    /// as the controller in charge does.
    public static Trace behind(Trace.Entry entry, Trace trace) {
        return Aside.open(entry.what()) instanceof ByAuthority
                ? named(Recovery.controllerOf(entry.actor()), trace)
                : inCharge(trace);
    }

    /// What the next entry of a trace says to readers of this authority. Entries have to come in
    /// order, from the first on.
    public Observation hear(Trace.Entry entry) {
        return name.isPresent() ? hearNamed(entry) : hearInCharge(entry);
    }

    private Observation hearNamed(Trace.Entry entry) {
        var what = Aside.open(entry.what());
        // A handler that is read is no mere handler to those who read it.
        boolean isAside =
                what instanceof HandlerPlaced(var handler, _)
                        ? handler.equals(holder)
                        : what instanceof ByAuthority
                                && !Recovery.controllerOf(entry.actor()).equals(holder);
        return isAside ? aside(entry.what(), what) : what;
    }

    private Observation hearInCharge(Trace.Entry entry) {
        var what = entry.what();
        if (what instanceof HandlerPlaced(var handler, _)) {
            handlers.add(handler);
        } else if (what instanceof ByAuthority) {
            var who = Recovery.controllerOf(entry.actor());
            boolean takesOver =
                    what instanceof MandateTaken taken
                            ? taken.term() >= term
                            : holder == null && !handlers.contains(who);
            if (takesOver) {
                holder = who;
                term = what instanceof MandateTaken taken ? taken.term() : term;
            }
            if (what instanceof MandateTaken && who.equals(holder)) {
                holderIsStale = !takesOver;
            }
            return who.equals(holder) && !holderIsStale ? what : new Aside(what);
        }
        return what;
    }

    /// Set aside, in the same object if it was already.
    private static Observation aside(Observation before, Observation what) {
        return before instanceof Aside ? before : new Aside(what);
    }

    /// Whose beliefs and decisions a trace shows, for people; nothing if only one controller judges
    /// in the run.
    ///
    /// @param read a trace as an authority sees the run
    public static Optional<String> shownIn(Trace read) {
        if (!read.has(Aside.class)) {
            return Optional.empty();
        }
        var names =
                read.stream()
                        .filter(entry -> entry.what() instanceof ByAuthority)
                        .map(entry -> Recovery.controllerOf(entry.actor()))
                        .distinct()
                        .collect(Collectors.joining(", then "));
        return Optional.of(names.isEmpty() ? "the controller in charge" : names);
    }
}
