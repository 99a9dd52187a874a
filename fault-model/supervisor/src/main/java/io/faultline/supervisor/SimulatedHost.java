package io.faultline.supervisor;

import io.faultline.jdk.Disk;
import io.faultline.jdk.Sockets;

/// What the simulation provides to a [Supervisor]. No method may wait.
public interface SimulatedHost {
    String name();

    /// The monotonic clock.
    long nanoTime();

    /// The real-time clock, in nanoseconds since 1970.
    long epochNanos();

    /// 64 random bits, which the seed of the run decides.
    long random();

    /// Has a thread's step run after a delay, and a little later as the seed decides.
    void schedule(long nanos, Runnable step);

    /// Has an action run when the monotonic clock has advanced so much.
    ///
    /// @return cancels it
    Runnable after(long nanos, Runnable action);

    /// Wraps the work of another thread, so that it can call these methods while an event waits for
    /// it.
    Runnable bind(Runnable work);

    Sockets sockets();

    Disk disk();

    void print(byte[] text, boolean isError);

    /// Whether [#returned] is wanted.
    boolean tracesCalls();

    void returned(TracedCall call);

    /// No thread can run until a message arrives or a timer expires.
    void idle();

    /// A guest has been refused something that the supervisor does not simulate.
    ///
    /// @param reason as a predicate of the host's name
    void unsupported(String reason);

    /// Ends the run, by throwing an exception.
    ///
    /// @param why a whole sentence
    void abort(String why);

    /// The first process has ended by itself, and all others with it.
    ///
    /// @param code 128 plus the number of the signal, if one has ended it
    void exited(int code);
}
