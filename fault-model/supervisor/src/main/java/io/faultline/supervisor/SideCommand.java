package io.faultline.supervisor;

import java.util.function.IntConsumer;

/// A command that runs beside a host's program, as under `docker exec`, with all its descendants.
/// Their output is discarded, and their crashes are not those of the program.
final class SideCommand implements ProcessObserver {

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

    @Override
    public ProcessObserver onFork() {
        return this;
    }

    @Override
    public void onOutput(byte[] text, boolean isError) {
        // Only its exit code counts.
    }

    @Override
    public void onSocketOpened() {
        // It is no server.
    }

    @Override
    public void onExit(int code, boolean isFirst) {
        // See ended.
    }

    @Override
    public void onKilled(int signal) {
        // See ended.
    }
}
