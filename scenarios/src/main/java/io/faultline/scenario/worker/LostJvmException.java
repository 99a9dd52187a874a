package io.faultline.scenario.worker;

import java.util.List;

/// Thrown when a worker JVM exits, or violates the protocol, before its job has finished. The
/// message quotes the worker's last lines of standard error.
public final class LostJvmException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean wasKilled;

    /// @param what how the JVM ended
    /// @param wasKilled whether a signal ended the JVM
    /// @param complaints the last lines of its standard error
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
