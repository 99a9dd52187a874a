package io.faultline.supervisor;

/// A command that runs beside a host's program, as under `docker exec`, with all its descendants.
/// Their crashes are not those of the program.
final class SideCommand {

    final SideCommandListener listener;

    /// Null until it has started.
    GuestProcess firstProcess;

    SideCommand(SideCommandListener listener) {
        this.listener = listener;
    }

    void onProcessEnded(GuestProcess process, int code) {
        if (process == firstProcess) {
            listener.onExit(code);
        }
    }
}
