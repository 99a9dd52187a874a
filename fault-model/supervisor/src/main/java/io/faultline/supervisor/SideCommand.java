package io.faultline.supervisor;

import java.util.function.IntConsumer;

/// A command that runs beside a host's program, as under `docker exec`, with all its descendants.
/// Their output is discarded, and their crashes are not those of the program.
final class SideCommand {

    private final IntConsumer onExit;

    /// Null until it has started.
    GuestProcess firstProcess;

    /// @param onExit receives the exit code of its first process
    SideCommand(IntConsumer onExit) {
        this.onExit = onExit;
    }

    void onProcessEnded(GuestProcess process, int code) {
        if (process == firstProcess) {
            onExit.accept(code);
        }
    }
}
