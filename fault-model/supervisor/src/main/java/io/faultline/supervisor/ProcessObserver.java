package io.faultline.supervisor;

/// Receives what one native process does that shows whether it has crashed, from its start or its
/// last `execve` until its end or its next `execve`.
public interface ProcessObserver {

    /// The observer of a child that the process has forked.
    ProcessObserver onFork();

    /// One write to descriptor 1 or 2, wherever that leads.
    void onOutput(byte[] text, boolean isError);

    /// The process has created a TCP socket.
    void onSocketOpened();

    /// The process has called `exit`.
    ///
    /// @param isFirst whether it is the first process, whose exit ends its host
    void onExit(int code, boolean isFirst);

    /// A signal has ended the process. The end of its host does not count.
    void onKilled(int signal);
}
