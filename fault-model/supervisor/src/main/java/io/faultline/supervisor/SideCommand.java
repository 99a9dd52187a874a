package io.faultline.supervisor;

import java.util.function.IntConsumer;

/// A command that runs beside a host's program, as under `docker exec`, with all its descendants.
/// Their output is discarded, and their crashes are not those of the program.
final class SideCommand implements ProcessObserver {

    private final IntConsumer exited;

    /// Null until it has started.
    GuestProcess leader;

    /// @param exited receives the exit code of its first process
    SideCommand(IntConsumer exited) {
        this.exited = exited;
    }

    void ended(GuestProcess process, int code) {
        if (process == leader) {
            exited.accept(code);
        }
    }

    @Override
    public ProcessObserver forked() {
        return this;
    }

    @Override
    public void wrote(byte[] text, boolean isError) {
        // Only its exit code counts.
    }

    @Override
    public void openedSocket() {
        // It is no server.
    }

    @Override
    public void exited(int code, boolean isFirst) {
        // See ended.
    }

    @Override
    public void killed(int signal) {
        // See ended.
    }
}
