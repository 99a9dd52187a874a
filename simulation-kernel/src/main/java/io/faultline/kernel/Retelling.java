package io.faultline.kernel;

/// Builds a copy of a simulation [Trace], entry by entry, in which observations may be replaced by
/// others. Each entry keeps its index, time, actor and cause.
public final class Retelling {

    private final Trace trace = new Trace();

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
