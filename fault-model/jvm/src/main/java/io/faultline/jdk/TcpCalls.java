package io.faultline.jdk;

/// The system calls on a socket of TCP.
public interface TcpCalls extends SocketCalls {

    /// Has it wait for connections.
    ///
    /// @param backlog how many may wait until they are accepted
    /// @return 0
    int listen(int backlog);

    /// The connection that has waited longest; null if there is none.
    TcpCalls accept();

    /// How connecting went.
    ///
    /// @return 0 if it is connected, and [Errno#EAGAIN], negative, if that is not known yet
    int connected();

    /// Ends one or both directions.
    ///
    /// @return 0
    int shutdown(boolean reading, boolean writing);

    /// Writes one byte of urgent data, as `send` does with `MSG_OOB`.
    ///
    /// @return 1
    int writeUrgent(byte value);

    /// How long [#close] must block its caller at most, in nanoseconds (`SO_LINGER`). The wait ends
    /// earlier when [#ready] reports [#HANGUP]: the peer has acknowledged all data.
    long linger();
}
