package io.faultline.kernel;

import java.util.function.Function;

/// Builds a copy of a simulation [Trace], entry by entry, in which observations may be replaced by
/// others. Each entry keeps its index, time, actor and cause.
public final class Retelling {

    private final Trace trace = new Trace();

    /// A copy of a whole trace, with its annotations.
    public static Trace of(Trace original, Function<Trace.Entry, Observation> replacement) {
        var copy = new Retelling();
        original.forEach(it -> copy.add(it, replacement.apply(it)));
        Annotation.in(original, Object.class).forEach(it -> it.attachTo(copy.trace));
        return copy.trace;
    }

    /// Appends the next entry of the original trace.
    ///
    /// @param what the observation to store instead of the entry's own
    public void add(Trace.Entry entry, Observation what) {
        if (entry.index() != trace.size()) {
            throw new IllegalArgumentException(
                    "entry " + entry.index() + " cannot follow " + trace.size() + " entries");
        }
        trace.append(
                new Trace.Entry(entry.index(), entry.time(), entry.actor(), what, entry.cause()));
    }

    /// The copy built so far.
    public Trace trace() {
        return trace;
    }
}
