package io.faultline.report.course;

import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;

/// A run's trace from the viewpoint of the one controller that an [Authority] selects: the other
/// controllers' observations are wrapped in [Aside]. It is extended incrementally as the run
/// continues, and the trace is copied only if an entry has to be wrapped.
public final class ControllerTrace {

    private final Trace whole;
    private final Authority authority;
    private Retelling told;
    private int heard;

    /// @param authority must not have seen any entry yet
    public ControllerTrace(Trace whole, Authority authority) {
        this.whole = whole;
        this.authority = authority;
    }

    /// The filtered trace so far. Call again after the run has continued.
    public Trace trace() {
        for (; heard < whole.size(); heard++) {
            var entry = whole.get(heard);
            var what = authority.hear(entry);
            if (told == null && what != entry.what()) {
                told = new Retelling();
                for (int i = 0; i < heard; i++) {
                    told.add(whole.get(i), whole.get(i).what());
                }
            }
            if (told != null) {
                told.add(entry, what);
            }
        }
        return told == null ? whole : told.trace();
    }
}
