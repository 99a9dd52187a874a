package io.faultline.kernel;

import java.time.Duration;

/// How a running event is suspended and resumed on this JVM. It makes no difference to what happens
/// in a run, only to how fast.
public enum SuspensionMechanism {

    /// The JDK's own continuations, which need `--add-exports
    /// java.base/jdk.internal.vm=ALL-UNNAMED` (the manifest of the command-line tool has it).
    CONTINUATIONS("continuations: an event is suspended and resumed in a few hundred nanoseconds") {
        @Override
        Coroutines coroutines(Duration patience) {
            return new ContinuationCoroutines();
        }
    },

    /// The same on threads of their own, for runs in which real programs run: what those do while a
    /// class is initialised, or called by native code, can wait, too.
    CARRIERS("continuations on dedicated threads, for programs in virtual time") {
        @Override
        Coroutines coroutines(Duration patience) {
            return new CarrierCoroutines(patience);
        }
    },

    /// A virtual thread for each event that is suspended; works everywhere.
    THREADS(
            "virtual threads: suspending an event is several times slower than with continuations;"
                    + " start Java with --add-exports java.base/jdk.internal.vm=ALL-UNNAMED") {
        @Override
        Coroutines coroutines(Duration patience) {
            return new ThreadCoroutines(patience);
        }
    };

    /// The system property that is `true` in a JVM that was started to run programs.
    private static final String PROGRAMS = "faultline.programs";

    private final String sentence;

    SuspensionMechanism(String sentence) {
        this.sentence = sentence;
    }

    /// What it is and what it means, for people.
    public String sentence() {
        return sentence;
    }

    /// Coroutines for one run.
    ///
    /// @param patience how long, in real time, before a run is called slow
    abstract Coroutines coroutines(Duration patience);

    /// The fastest one that the JVM allows, or the one for programs where it is made for them.
    static SuspensionMechanism best() {
        if (Boolean.getBoolean(PROGRAMS)) {
            return CARRIERS;
        }
        return CONTINUATIONS.isAvailable() ? CONTINUATIONS : THREADS;
    }

    boolean isAvailable() {
        return this == THREADS
                || Object.class
                        .getModule()
                        .isExported("jdk.internal.vm", Coroutine.class.getModule());
    }
}
