package io.faultline.model.history;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;

import java.util.Set;
import java.util.stream.Collectors;

/// Annotates the exit of a program that a fault had asked to stop, whatever its exit code, or of a
/// job whose completion others wait for.
public record RequestedExit(boolean isCompletion) {
    /// Whether an exit is the successful end of such a job.
    public static boolean isCompletion(Trace trace, int exit) {
        return Annotation.in(trace, RequestedExit.class).stream()
                .anyMatch(it -> it.entry().index() == exit && it.value().isCompletion);
    }

    /// The trace indices of all such exits.
    public static Set<Integer> in(Trace trace) {
        return Annotation.in(trace, RequestedExit.class).stream()
                .map(it -> it.entry().index())
                .collect(Collectors.toUnmodifiableSet());
    }
}
