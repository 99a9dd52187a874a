package io.faultline.jdk;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/// A program that runs in virtual time as if it had a JVM of its own.
public interface GuestJvm {

    /// The system property that is set in a JVM that was started for a debugger.
    String DEBUG_PROPERTY = "faultline.debug";

    /// Starts a program; to be called in an event of a run.
    ///
    /// @param loader of the classes of the program, which no other live process has: so its static
    ///   fields are its own
    /// @param main what its first thread does
    /// @throws IllegalStateException if this JVM was not started for that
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

    /// That of the calling thread; null if it belongs to no program.
    static GuestJvm here() {
        return Current.jvm.get();
    }

    /// Ends all that there are, and frees their memory. To be called when their run is over.
    static void endAll() {
        Current.end.run();
        Current.isFrozen = false;
    }

    /// Lets no thread of any program resume until [#endAll], because the run will be discarded.
    static void freezeAll() {
        Current.isFrozen = true;
    }

    /// One thread in a thread dump.
    ///
    /// @param stack its frames and locks, one per line, innermost first
    record ThreadStack(String host, String name, Thread.State state, List<String> stack) {}

    /// Returns the stacks of all live threads of all programs, without changing the run. No thread
    /// of a program may be running.
    static List<ThreadStack> threadStacks() {
        return Current.stacks.get();
    }

    /// The memory that a program keeps from being collected.
    record Retained(String host, long bytes) {}

    /// Finds the program that holds the most memory, by destroying one after the other and
    /// collecting garbage. No program can run in this JVM afterwards.
    ///
    /// @return nothing if none holds a tenth of the heap
    static Optional<Retained> dissect() {
        return Current.dissect.get();
    }

    /// The machine on which it runs.
    Platform platform();

    /// Has something done by the thread that runs the simulation, in the place of the calling
    /// thread of the program: the simulation knows its own thread only.
    <T> T outside(Supplier<T> task);

    /// Something that one program hands over to another, or to an observer: the same if all of its
    /// classes are common, or else a copy made of the classes of the other side.
    ///
    /// @param loader of the classes of the other side
    /// @throws IllegalArgumentException if it cannot be copied
    Object copy(Object what, ClassLoader loader);

    /// Asks it to end, as the operating system does with `SIGTERM`: its shutdown hooks run first.
    /// To be called in an event of the run.
    void terminate();

    /// Ends it at once: none of its threads ever runs again.
    void kill();

    /// Ends it, and returns its [guarded classes][ClassReuse] to their uninitialised state.
    ///
    /// @return whether another process can use its loader
    boolean resetLoader();

    /// Its threads that have not got on since this was last asked, by name, with what they wait for
    /// or do, for people. To be called in an event of the run.
    SortedMap<String, String> stuckThreads();

    /// Threads that wait for each other's locks.
    ///
    /// @param threads their names
    /// @param stacks what each waits for, and its stack trace
    record Deadlock(String threads, String stacks) {}

    /// The lock cycles that have formed since the last call.
    List<Deadlock> newDeadlocks();

    /// Where it waits, if none of its threads can ever run again.
    Optional<String> hang();

    /// Whether it has ended or was killed.
    boolean isOver();
}
