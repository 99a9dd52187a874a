package io.faultline.supervisor;

/// Follows a command of [Supervisor#execute], in events of its host.
@FunctionalInterface
public interface SideCommandListener {

    default void onStart() {}

    /// Its file cannot be executed. It then exits with code 127.
    default void onStartError(String message) {}

    default void onOutput(byte[] text, boolean isError) {}

    /// Is not called if the host's first process ends before.
    void onExit(int code);
}
