package io.faultline.linux;

/// The non-blocking system calls that simulated TCP and UDP sockets share. A call that fails
/// returns a negated [Errno].
public interface SocketCalls {

    /// `POLLIN`: there is data to read, or the stream has ended.
    int POLLIN = 1;

    /// `POLLOUT`: there is room to write, or a write would fail at once.
    int POLLOUT = 4;

    /// `POLLERR`: an error is pending.
    int POLLERR = 8;

    /// `POLLHUP`: both directions are closed.
    int POLLHUP = 16;

    /// `POLLRDHUP`: the peer has ended its stream, even if data before the end is still unread.
    int POLLRDHUP = 0x2000;

    /// Returns the ready events, as a bit mask.
    int readyEvents();

    /// Registers a listener that is called whenever [#readyEvents] may have changed.
    void addReadinessListener(Runnable changed);

    /// Binds the socket to a local address.
    ///
    /// @param host [Address#ANY] for all of the host's addresses
    /// @param port 0 for an ephemeral port
    /// @return 0
    int bind(int host, int port);

    /// Connects the socket, or starts to.
    ///
    /// @return 0, or a negated [Errno#EINPROGRESS]
    int connect(int host, int port);

    /// The local address; its port is 0 until the socket is bound.
    Address localAddress();

    /// The peer's address; null if the socket is not connected.
    Address remoteAddress();

    /// Reads received data.
    ///
    /// @return the number of bytes; 0 at the end of a stream
    int read(byte[] to, int offset, int length);

    /// Writes as much as the send buffer accepts.
    ///
    /// @return the number of bytes
    int write(byte[] from, int offset, int length);

    /// How many bytes can be read.
    int available();

    /// Reads a socket option, identified by its Linux level and number.
    int option(int level, int option);

    /// Sets an option.
    ///
    /// @return 0
    int setOption(int level, int option, int value);

    /// Returns and clears the pending error (`SO_ERROR`), as a positive number; 0 for none.
    int takeError();

    /// Closes the socket.
    void close();
}
