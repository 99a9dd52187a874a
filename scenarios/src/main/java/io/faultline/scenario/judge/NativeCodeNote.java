package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.NativeCodeUsed;
import io.faultline.report.verdict.Note;

import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeSet;

/// Produces the verdict note that lists the native code that a run's programs used: JNI libraries
/// that really ran, and C functions that were simulated.
public final class NativeCodeNote {

    private NativeCodeNote() {}

    /// Empty if no program used native code.
    public static Optional<Note> of(Trace trace) {
        var real = new TreeSet<String>();
        var simulated = new TreeSet<String>();
        trace.all(NativeCodeUsed.class)
                .forEach(used -> (used.simulated() ? simulated : real).add(used.name()));
        var parts = new ArrayList<String>();
        if (!real.isEmpty()) {
            parts.add("real JNI libraries: " + String.join(", ", real));
        }
        if (!simulated.isEmpty()) {
            parts.add("simulated C functions: " + String.join(", ", simulated));
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Note("native code", String.join("; ", parts)));
    }
}
