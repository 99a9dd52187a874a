package io.faultline.scenario.worker;

import java.util.List;

/// A JVM has ended before its job was done.
public final class LostJvmException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean wasKilled;

    /// @param what has happened to it
    /// @param wasKilled whether a signal has ended it
    /// @param complaints its last lines
    LostJvmException(String what, boolean wasKilled, List<String> complaints, Throwable cause) {
        super(
                "the worker JVM that runs the programs "
                        + what
                        + (complaints.isEmpty() ? "" : ":\n" + String.join("\n", complaints)),
                cause);
        this.wasKilled = wasKilled;
    }

    boolean wasKilled() {
        return wasKilled;
    }
}
