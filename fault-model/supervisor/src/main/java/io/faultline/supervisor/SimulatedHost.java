package io.faultline.supervisor;

import io.faultline.linux.Disk;
import io.faultline.linux.Sockets;
import io.faultline.linux.abi.Feature;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The services that the simulation provides to a [Supervisor] of native processes: virtual clocks,
/// seeded randomness, event scheduling, the network and the disk. No method may block.
public interface SimulatedHost {
    String name();

    /// The monotonic clock.
    long nanoTime();

    /// The real-time clock, in nanoseconds since 1970.
    long epochNanos();

    /// 64 random bits for a guest, determined by the run's seed.
    long guestRandomLong();

    /// The same for the scheduler, from another stream. So the bytes that guests get do not depend
    /// on how many system calls they have made.
    long schedulerRandomLong();

    /// Schedules a thread's step after a delay plus a small seeded jitter.
    void scheduleStep(long nanos, Runnable step);

    /// Schedules an action after a delay on the monotonic clock.
    ///
    /// @return cancels the action
    Runnable after(long nanos, Runnable action);

    /// Returns the processor time that the running thread owes for its program's start, or for the
    /// requests that it has read, and clears it.
    long takePendingWork();

    /// The requests that have been read since [#takePendingWork]. It is empty if the scenario
    /// declares no costs of requests.
    List<PendingRequest> pendingRequests();

    /// Schedules a thread's step after work on the host's processors.
    ///
    /// @return ends the work early, and returns the nanoseconds that were left
    LongSupplier scheduleAfterWork(long nanos, Runnable step);

    /// Reports real processor time that guests have used.
    void reportCpuTime(long nanos);

    /// Runs a task on the one platform thread that traces the host's guests, until
    /// [#releaseTracerThread].
    void runOnTracer(Runnable task);

    void releaseTracerThread();

    Sockets sockets();

    Disk disk();

    void print(byte[] text, boolean isError);

    /// Reports text that a program has written to the output file of the Antithesis SDK.
    ///
    /// @return receives the text of one open file
    Consumer<byte[]> openSdkOutput();

    void onExecRequest(ExecRequest request);

    /// Reports that a process has loaded an executable.
    ///
    /// @param name its file name
    /// @param file its real path
    ProcessObserver onExecute(String name, Path file);

    /// Whether [#onCallReturned] is wanted.
    boolean tracesSystemCalls();

    void onCallReturned(TracedCall call);

    /// Reports that no thread can run until a message arrives or a timer expires.
    void onIdle();

    /// Reports, once for each boot, that a guest has asked for something that the supervisor does
    /// not simulate.
    void reportUnsupported(Feature feature);

    /// Ends the run, by throwing an exception.
    ///
    /// @param why a whole sentence
    void abortRun(String why);

    /// Reports that the first process has exited, which has ended all others.
    ///
    /// @param code 128 plus the number of the signal, if one has ended it
    void onExit(int code);
}
