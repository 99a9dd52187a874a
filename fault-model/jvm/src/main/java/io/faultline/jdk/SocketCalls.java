package io.faultline.jdk;

/// The system calls on one socket, none of which waits. A call that fails returns a number of
/// [Errno] with a minus before it.
public interface SocketCalls {

    /// What `poll` says: there is something to read, or nothing will ever come.
    int IN = 1;

    /// There is room to write, or writing fails at once.
    int OUT = 4;

    /// Something has gone wrong.
    int ERROR = 8;

    /// Nothing more will come, and nothing can be sent.
    int HANGUP = 16;

    /// What can be done without waiting: a sum of [#IN], [#OUT], [#ERROR] and [#HANGUP].
    int ready();

    /// Calls a listener whenever [#ready] may be different.
    void watch(Runnable changed);

    /// Gives it an address of the machine.
    ///
    /// @param host [Address#ANY] for all that it has
    /// @param port 0 for one that is free
    /// @return 0
    int bind(int host, int port);

    /// Connects it with another, or begins to.
    ///
    /// @return 0, or [Errno#EINPROGRESS], negative
    int connect(int host, int port);

    /// Where it is; port 0 if it has none yet.
    Address local();

    /// Where the other end is; null if there is none.
    Address remote();

    /// Reads what has come.
    ///
    /// @return how many bytes that is; 0 from a connection of which nothing more will come
    int read(byte[] to, int offset, int length);

    /// Writes as much as there is room for.
    ///
    /// @return how many bytes that is
    int write(byte[] from, int offset, int length);

    /// How many bytes can be read.
    int available();

    /// What an option is set to, by the numbers that Linux has for it.
    int option(int level, int option);

    /// Sets an option.
    ///
    /// @return 0
    int setOption(int level, int option, int value);

    /// The program needs it no longer.
    void close();
}
