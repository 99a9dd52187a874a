package io.faultline.linux;

/// The non-blocking system calls specific to a simulated TCP socket, such as `listen`, `accept` and
/// `shutdown`.
public interface TcpCalls extends SocketCalls {

    /// Starts listening for connections.
    ///
    /// @param backlog how many connections may wait to be accepted
    /// @return 0
    int listen(int backlog);

    /// Accepts the oldest pending connection; null if there is none.
    TcpCalls accept();

    /// Returns the result of a non-blocking connect.
    ///
    /// @return 0 if connected; a negated [Errno#EAGAIN] while in progress
    int connectResult();

    TcpInfo info();

    /// Ends one or both directions. A listener stops listening if reading ends.
    ///
    /// @return 0
    int shutdown(boolean reading, boolean writing);

    /// Writes one byte of urgent data, as `send` does with `MSG_OOB`.
    ///
    /// @return 1
    int writeUrgent(byte value);

    /// How long [#close] must block its caller at most, in nanoseconds (`SO_LINGER`). The wait ends
    /// earlier when [#readyEvents] reports [#POLLHUP]: the peer has acknowledged all data.
    long lingerNanos();
}
