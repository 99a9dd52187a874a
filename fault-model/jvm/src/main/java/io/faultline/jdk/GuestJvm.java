package io.faultline.jdk;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/// The simulator's handle on one Java program, which runs in virtual time as if it had its own JVM.
///
/// The simulator uses it to start, terminate and kill the process, and to inspect its threads. The
/// patched JDK implements it, and calls back through [Platform].
public interface GuestJvm {

    /// The system property that is set in a JVM that was started for a debugger.
    String DEBUG_PROPERTY = "faultline.debug";

    /// Starts a program. Must be called from a simulation event.
    ///
    /// @param loader the program's class loader, which no other live process may use, so that its
    ///   static fields are private
    /// @param main the task of the main thread
    /// @throws IllegalStateException if this JVM does not run the patched JDK
    static GuestJvm start(Platform platform, ClassLoader loader, Runnable main) {
        try {
            return (GuestJvm)
                    Class.forName("io.faultline.jdk.SimulatedJvm")
                            .getMethod("start", Platform.class, ClassLoader.class, Runnable.class)
                            .invoke(null, platform, loader, main);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("programs must run in a JVM with the patched JDK", e);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("the JDK patch is from another version", e);
        }
    }

    /// Returns the program of the calling thread; null if there is none.
    static GuestJvm here() {
        return GuestJvmHooks.jvm.get();
    }

    /// Ends all programs and frees their memory. Must be called at the end of a run.
    static void endAll() {
        GuestJvmHooks.end.run();
        GuestJvmHooks.isFrozen = false;
    }

    /// Lets no thread of any program resume until [#endAll], because the run will be discarded.
    static void freezeAll() {
        GuestJvmHooks.isFrozen = true;
    }

    /// One thread in a thread dump.
    ///
    /// @param frames its frames and locks, one per line, innermost first
    record ThreadStack(String host, String name, Thread.State state, List<String> frames) {}

    /// Returns the stacks of all live threads of all programs, without changing the run. No thread
    /// of a program may be running.
    static List<ThreadStack> threadStacks() {
        return GuestJvmHooks.threadStacks.get();
    }

    /// The memory that a program keeps from being collected.
    record Retained(String host, long bytes) {}

    /// Finds the program that retains the most memory, by destroying one after the other and
    /// collecting garbage. No program can run in this JVM afterwards.
    ///
    /// @return empty if none holds a tenth of the heap
    static Optional<Retained> findLargestRetainer() {
        return GuestJvmHooks.findLargestRetainer.get();
    }

    /// The simulated host.
    Platform platform();

    /// Runs a task as the simulator's thread instead of the calling program thread, because the
    /// simulator accepts calls only from its own thread.
    <T> T outside(Supplier<T> task);

    /// Prepares an object for another program or an observer. Returns the object itself if all its
    /// classes are shared, otherwise a deep copy made of the receiver's classes.
    ///
    /// @param loader the receiver's class loader
    /// @throws IllegalArgumentException if the object cannot be copied
    Object copy(Object what, ClassLoader loader);

    /// Sends `SIGTERM`: the program runs its shutdown hooks and exits. Must be called from a
    /// simulation event.
    void sendSigterm();

    /// Sends `SIGKILL`: none of the program's threads ever runs again.
    void kill();

    /// Ends the program, and resets its [guarded classes][ClassReuse] to the uninitialised state.
    ///
    /// @return whether another process can use its loader
    boolean endAndResetLoader();

    /// Returns the threads that have made no progress since the last call, by name, each with a
    /// human-readable description. Must be called from a simulation event.
    SortedMap<String, String> stuckThreads();

    /// Threads that wait for each other's locks.
    ///
    /// @param threads their names
    /// @param stackTraces what each waits for, and its stack trace
    record Deadlock(String threads, String stackTraces) {}

    /// The lock cycles that have formed since the last call.
    List<Deadlock> newDeadlocks();

    /// Describes where the program waits, if none of its threads can ever run again.
    Optional<String> describeHang();

    /// Whether the program has exited or was killed.
    boolean hasTerminated();
}
