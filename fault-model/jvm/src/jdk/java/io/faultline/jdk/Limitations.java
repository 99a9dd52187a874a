package io.faultline.jdk;

import jdk.internal.vm.annotation.Hidden;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Tracks the unsupported operations, such as loading a JNI library, that Faultline rejected in one
/// simulated process by throwing an ordinary exception.
///
/// Programs often probe for such a feature and do without it, so a refusal alone means nothing. It
/// is reported only when a later failure shows that the process needed the feature.
public final class Limitations {

    /// How long after a refusal a failure that does not name it counts as its consequence, in
    /// nanoseconds.
    private static final long FAILURE_ATTRIBUTION_NANOS = 5_000_000_000L;

    /// Bounds the search through causes and suppressed exceptions, and the refusals that are kept.
    private static final int MAX_TRACKED = 64;

    /// The kind of refused feature, which determines how a process fails without it.
    public enum Kind {
        /// A JNI library. Wrappers report their own `UnsatisfiedLinkError`.
        LIBRARY,

        /// A JNI library that programs commonly probe for, even in an initialiser that may fail.
        /// Only an uncaught exception shows that it was needed.
        OPTIONAL_LIBRARY,

        /// A tool of the JDK. Its lookup returns null, so the process fails with an error of its
        /// own.
        TOOL,

        /// A call that throws the refusal to its caller.
        CALL
    }

    private static final class Refused {
        private final Kind kind;
        private final String reason;
        private final Throwable thrown;
        private final long time;
        private boolean isReported;
        private boolean isFatal;

        Refused(Kind kind, String reason, Throwable thrown, long time) {
            this.kind = kind;
            this.reason = reason;
            this.thrown = thrown;
            this.time = time;
        }
    }

    private final SimulatedJvm jvm;
    private final List<Refused> refusals = new ArrayList<>();

    Limitations(SimulatedJvm jvm) {
        this.jvm = jvm;
    }

    /// Records a refusal in the calling process, and returns the exception for it.
    ///
    /// @param reason what was refused and the remedy, as a predicate of the host's name
    public static <T extends Throwable> T recordRefusal(Kind kind, String reason, T thrown) {
        var jvm = ProgramThreads.jvm();
        if (jvm != null) {
            var refusals = jvm.limitations().refusals;
            if (refusals.size() == MAX_TRACKED) {
                refusals.remove(MAX_TRACKED / 2);
            }
            refusals.add(new Refused(kind, reason, thrown, jvm.nanoTime()));
        }
        return thrown;
    }

    /// Reports the refusal, if any, that caused an uncaught exception.
    public void onUncaughtException(Throwable thrown) {
        var cause = refusalBehind(thrown);
        report(cause == null ? recentRefusal(Kind.TOOL) : cause, true);
    }

    /// An exception has left a static initialiser, so the class is unusable.
    @Hidden
    public static void initialiserFailed(Throwable thrown) {
        var jvm = ProgramThreads.jvm();
        var cause = jvm == null ? null : jvm.limitations().refusalBehind(thrown);
        if (cause != null && cause.kind == Kind.LIBRARY) {
            jvm.limitations().report(cause, false);
        }
    }

    /// The program has called a native method that no loaded library defines.
    public void onUnlinkedMethodCall() {
        report(lastRefusal(Kind.LIBRARY), false);
    }

    /// The program exits by itself, with an error.
    void onErrorExit() {
        var library = recentRefusal(Kind.LIBRARY);
        report(library == null ? recentRefusal(Kind.TOOL) : library, true);
    }

    private Refused recentRefusal(Kind kind) {
        var last = lastRefusal(kind);
        return last != null && jvm.nanoTime() - last.time <= FAILURE_ATTRIBUTION_NANOS
                ? last
                : null;
    }

    private Refused lastRefusal(Kind kind) {
        for (var refused : refusals.reversed()) {
            if (refused.kind == kind) {
                return refused;
            }
        }
        return null;
    }

    /// Returns the refusal among an exception, its causes and what they suppress; null if none.
    private Refused refusalBehind(Throwable thrown) {
        if (refusals.isEmpty()) {
            return null;
        }
        var chain = exceptionChain(thrown);
        for (var refused : refusals.reversed()) {
            for (var link : chain) {
                if (link == refused.thrown) {
                    return refused;
                }
            }
        }
        for (var link : chain) {
            if (link instanceof UnsatisfiedLinkError) {
                return lastRefusal(Kind.LIBRARY) == null
                        ? lastRefusal(Kind.OPTIONAL_LIBRARY)
                        : lastRefusal(Kind.LIBRARY);
            }
        }
        return null;
    }

    private static List<Throwable> exceptionChain(Throwable thrown) {
        var chain = new ArrayList<>(List.of(thrown));
        for (int i = 0; i < chain.size() && chain.size() < MAX_TRACKED; i++) {
            var link = chain.get(i);
            if (link.getCause() != null) {
                chain.add(link.getCause());
            }
            Collections.addAll(chain, link.getSuppressed());
        }
        return chain;
    }

    private void report(Refused refused, boolean isFatal) {
        if (refused == null || (isFatal ? refused.isFatal : refused.isReported)) {
            return;
        }
        refused.isReported = true;
        refused.isFatal = isFatal;
        jvm.outside(() -> {
            jvm.platform().onRefusedFeatureNeeded(refused.reason, isFatal);
            return null;
        });
    }
}
