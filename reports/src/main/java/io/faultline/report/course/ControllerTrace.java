package io.faultline.report.course;

import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;

/// A run's trace from the viewpoint of the one controller that an [Authority] selects: the other
/// controllers' observations are wrapped in [Aside]. It is extended incrementally as the run
/// continues, and the trace is copied only if an entry has to be wrapped.
public final class ControllerTrace {

    private final Trace fullTrace;
    private final Authority authority;
    private Retelling filteredTrace;
    private int entriesRead;

    /// @param authority must not have seen any entry yet
    public ControllerTrace(Trace fullTrace, Authority authority) {
        this.fullTrace = fullTrace;
        this.authority = authority;
    }

    /// The filtered trace so far. Call again after the run has continued.
    public Trace trace() {
        for (; entriesRead < fullTrace.size(); entriesRead++) {
            var entry = fullTrace.get(entriesRead);
            var what = authority.hear(entry);
            if (filteredTrace == null && what != entry.what()) {
                filteredTrace = new Retelling();
                for (int i = 0; i < entriesRead; i++) {
                    filteredTrace.add(fullTrace.get(i), fullTrace.get(i).what());
                }
            }
            if (filteredTrace != null) {
                filteredTrace.add(entry, what);
            }
        }
        return filteredTrace == null ? fullTrace : filteredTrace.trace();
    }
}
