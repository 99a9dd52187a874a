package java.lang;

import io.faultline.jdk.AddedTo;
import io.faultline.jdk.Carriers;
import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Platform;
import io.faultline.jdk.Refusal;
import io.faultline.jdk.SimulatedJvm;

import jdk.internal.access.JavaLangAccess;
import jdk.internal.misc.InnocuousThread;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ChangesCurrentThread;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Connects the JDK's virtual thread internals to the simulator. It finds the simulated process of
/// the calling thread, switches from a program's thread to the simulator's, and replaces parking
/// and thread ids with deterministic versions.
///
/// It is in `java.lang` because it needs package-private members of `VirtualThread`.
public final class ProgramThreads {

    /// The program thread that was mounted last. Only one runs at a time.
    private static volatile VirtualThread runningThread;

    /// The threads that are running JDK static initialisers; null if there are none.
    private static List<VirtualThread> initialisingThreads;

    /// The state to restore for each entry of [#initialisingThreads].
    private static List<SavedThreadState> savedStates;

    private ProgramThreads() {}

    /// Returns the simulated process of the calling thread; null if it has none, or while it
    /// [initialises][Initialising] a JDK class.
    public static SimulatedJvm jvm() {
        return Thread.currentThread() instanceof VirtualThread thread
                        && !isInitialisingJdkClass(thread)
                ? jvm(thread)
                : null;
    }

    /// Whether the calling thread belongs to a program.
    public static boolean isHere() {
        return jvm() != null;
    }

    /// Like [#jvm()], but also returns the process during a JDK static initialiser.
    public static SimulatedJvm jvmEvenInInitialiser() {
        return Thread.currentThread() instanceof VirtualThread thread ? jvm(thread) : null;
    }

    private static boolean isInitialisingJdkClass(VirtualThread thread) {
        var threads = initialisingThreads;
        return threads != null && threads.contains(thread);
    }

    /// Records that the calling thread enters a JDK static initialiser.
    @SuppressWarnings("PMD.NonThreadSafeSingleton") // One thread runs at a time.
    public static void enterInitialiser() {
        if (Thread.currentThread() instanceof VirtualThread thread && jvm(thread) != null) {
            if (initialisingThreads == null) {
                savedStates = new ArrayList<>();
                initialisingThreads = new ArrayList<>();
            }
            initialisingThreads.add(thread);
            savedStates.add(new SavedThreadState(thread));
        }
    }

    /// Records that the calling thread leaves a JDK static initialiser.
    public static void exitInitialiser() {
        if (Thread.currentThread() instanceof VirtualThread thread && jvm(thread) != null) {
            int innermost = initialisingThreads.lastIndexOf(thread);
            initialisingThreads.remove(innermost);
            savedStates.remove(innermost).restore();
            if (initialisingThreads.isEmpty()) {
                initialisingThreads = null;
            }
        }
    }

    private static SimulatedJvm jvm(VirtualThread thread) {
        return thread.scheduler instanceof SimulatedJvm jvm ? jvm : null;
    }

    /// Runs a task with the carrier as the current thread, because the simulator accepts calls only
    /// from its own thread.
    ///
    /// Meanwhile the carrier borrows the id of the program's thread, by which the JVM identifies
    /// monitor owners. When more than eight monitors are held, the JVM records the owner of the
    /// oldest, which may be one that the program holds.
    @ChangesCurrentThread
    public static <T> T outside(Supplier<T> task) {
        if (!(Thread.currentThread() instanceof VirtualThread thread)) {
            return task.get();
        }
        var carrier = thread.carrierThread;
        long number = carrier.tid;
        carrier.tid = thread.tid;
        carrier.setCurrentThread(carrier);
        try {
            return task.get();
        } catch (LinkageError e) {
            // An UnsatisfiedLinkError is how a program learns that a library was refused.
            if (jvm(thread) != null && !(e instanceof UnsatisfiedLinkError)) {
                jvm(thread).platform().abortWithInternalError(e);
            }
            throw e;
        } finally {
            carrier.tid = number;
            carrier.setCurrentThread(thread);
        }
    }

    /// Ends the run of the calling thread, if it belongs to a program, with an internal error.
    public static void abortWithInternalError(LinkageError error) {
        if (jvmEvenInInitialiser() instanceof SimulatedJvm jvm) {
            outside(new Breakdown(jvm, error));
        }
    }

    /// Not a lambda, because linking one may be what has failed.
    private record Breakdown(SimulatedJvm jvm, LinkageError error) implements Supplier<Void> {
        @Override
        public Void get() {
            jvm.platform().abortWithInternalError(error);
            return null;
        }
    }

    /// The id by which the JVM knows the calling thread as the owner of a monitor.
    public static long monitorOwnerId() {
        return Thread.currentThread().tid;
    }

    /// Changes that id. The JVM reads it when a thread becomes the current one.
    @ChangesCurrentThread
    static void changeId(long id) {
        var thread = (VirtualThread) Thread.currentThread();
        thread.tid = id;
        thread.carrierThread.setCurrentThread(thread);
    }

    /// Creates the scheduler for all virtual threads outside programs.
    @InPlaceOf(VirtualThread.class)
    public static ForkJoinPool createDefaultScheduler() {
        return new Carriers();
    }

    /// Skips starting the JDK's unblocker thread, which [MonitorWaiters] replaces.
    @InPlaceOf(value = Thread.class, member = "start", in = "java.lang.VirtualThread")
    public static void startNot(Thread unblocker) {}

    /// Called after a thread has unmounted.
    @InPlaceOf(VirtualThread.class)
    public static void afterYield(VirtualThread thread) {
        var jvm = jvm(thread);
        if (jvm != null && jvm.monitorWaiters().continuesAfterExternalWait(thread, jvm)) {
            return;
        }
        if (jvm != null && !jvm.isPreempting()) {
            thread.faultlinePauses++;
        }
        thread.afterYield();
        if (jvm != null) {
            jvm.monitorWaiters().onPaused(thread);
        }
    }

    /// Drops the reference to the last running thread, which would retain its finished run.
    public static void clearRunningThread() {
        runningThread = null;
    }

    /// Called when a virtual thread starts or resumes.
    @InPlaceOf(VirtualThread.class)
    @ChangesCurrentThread
    public static void mount(VirtualThread thread) {
        if (jvm(thread) != null) {
            runningThread = thread;
        }
        thread.mount();
    }

    /// Returns a human-readable explanation of why the running thread is stuck.
    ///
    /// @return null if it is too early to tell
    public static String explainStall(Platform.Stall stall) {
        var thread = runningThread;
        var state = thread.threadState();

        var initialiser =
                SimulatedJvm.pinnedWaiters()
                        .flatMap(it -> Stream.of(it.getStackTrace()))
                        .filter(frame -> frame.getMethodName().equals("<clinit>"))
                        .findFirst();
        boolean isBlocked = state != Thread.State.RUNNABLE;
        if (stall == Platform.Stall.BLOCKED && !isBlocked && initialiser.isEmpty()) {
            return null;
        }
        var what = "thread '" + thread.getName() + "' ";
        var where = ", at " + StuckThreads.topApplicationFrame(thread);
        if (stall == Platform.Stall.BUSY) {
            return what
                    + "has used ten seconds of processor time in one call"
                    + where
                    + "; give that call less work";
        }
        if (isBlocked) {
            return what
                    + "waits for a monitor inside the JVM, where the simulation cannot run its"
                    + " owner"
                    + where
                    + "; move that call out of the static initialiser, class loader or native"
                    + " callback that makes it";
        }
        return initialiser.isEmpty()
                ? what
                        + "is blocked in native code, outside the simulation"
                        + where
                        + "; avoid that call"
                : what
                        + "needs a class whose static initialiser is blocked on another thread, in "
                        + initialiser.get()
                        + where
                        + "; use that class once before starting other threads";
    }

    /// Parks a pinned virtual thread.
    @InPlaceOf(value = Unsafe.class, member = "park", in = "java.lang.VirtualThread")
    public static void parkCarrier(Unsafe unsafe, boolean isAbsolute, long nanos) {
        var jvm = jvm();
        if (jvm == null) {
            unsafe.park(isAbsolute, nanos);
        } else {
            jvm.waitPinned(Thread.currentThread(), nanos);
        }
    }

    /// Unparks a pinned virtual thread.
    @InPlaceOf(value = Unsafe.class, member = "unpark", in = "java.lang.VirtualThread")
    public static void unparkCarrier(Unsafe unsafe, Object carrier) {
        if (!SimulatedJvm.endPinnedWait((Thread) carrier)) {
            unsafe.unpark(carrier);
        }
    }

    /// Gives an interrupted sleep the exception message that a platform thread would get.
    @InPlaceOf(VirtualThread.class)
    public static void sleepNanos(VirtualThread thread, long nanos) throws InterruptedException {
        try {
            thread.sleepNanos(nanos);
        } catch (InterruptedException e) {
            throw thread.holder == null ? e : new InterruptedException("sleep interrupted");
        }
    }

    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "java.lang.Thread")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = "sun.management.ThreadImpl")
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = InPlaceOf.PROGRAMS_ONLY)
    public static boolean looksVirtual(Thread thread) {
        return thread instanceof BaseVirtualThread && thread.holder == null;
    }

    /// Starts an OS thread. It would run outside the simulation, so a program may start only the
    /// JDK's system threads, which touch no program state.
    @InPlaceOf(Thread.class)
    public static void start0(Thread thread) {
        if (!(thread instanceof InnocuousThread)) {
            Refusal.unlessOutside("a thread of the JDK that is not virtual");
        }
        thread.start0();
    }

    /// The thread of a [Cleaner][java.lang.ref.Cleaner] belongs to the program that created it.
    @InPlaceOf(value = InnocuousThread.class, in = "jdk.internal.ref.CleanerImpl")
    public static Thread newThread(String name, Runnable task, int priority) {
        return jvm() == null
                ? InnocuousThread.newThread(name, task, priority)
                : new ProgramThread(task, "Cleaner");
    }

    /// These threads close a program's idle connections.
    @InPlaceOf(value = InnocuousThread.class, in = "sun.net.www.http.")
    @InPlaceOf(value = InnocuousThread.class, in = "com.sun.jndi.ldap.")
    public static Thread newSystemThread(String name, Runnable task) {
        return jvm() == null
                ? InnocuousThread.newSystemThread(name, task)
                : new ProgramThread(null, task, name, 0, false);
    }

    /// Returns the scheduler for a new thread, or null if it inherits its parent's. A thread that a
    /// JDK initialiser creates belongs to the JVM, not to the program that happened to be first.
    static Executor schedulerForNewThread(SimulatedJvm given) {
        return given == null && jvm() != jvmEvenInInitialiser()
                ? VirtualThread.DEFAULT_SCHEDULER
                : given;
    }

    /// Threads are numbered in each program.
    @InPlaceOf(Thread.ThreadIdentifiers.class)
    public static long next() {
        var jvm = jvm();
        return jvm == null ? Thread.ThreadIdentifiers.next() : jvm.nextThreadId();
    }

    /// Default thread names are numbered in each program.
    @InPlaceOf(Thread.class)
    public static String genThreadName() {
        var jvm = jvm();
        return jvm == null ? Thread.genThreadName() : jvm.nextThreadName();
    }

    /// Drops the upper half of the id, which distinguishes programs. The method itself is replaced,
    /// since call sites may name any subclass.
    @AddedTo(Thread.class)
    public static long threadId(Thread thread) {
        return (int) thread.tid;
    }

    /// Returns the virtual thread, since `java.util.concurrent` identifies workers by this call.
    @InPlaceOf(value = JavaLangAccess.class, in = "java.util.concurrent.")
    public static Thread currentCarrierThread(JavaLangAccess access) {
        return Thread.currentThread();
    }

    /// Handles the JDK code that parks without [LockSupport].
    @InPlaceOf(value = Unsafe.class, in = "java.util.concurrent.")
    public static void park(Unsafe unsafe, boolean isAbsolute, long time) {
        if (!(Thread.currentThread() instanceof VirtualThread)) {
            unsafe.park(isAbsolute, time);
        } else if (isAbsolute) {
            LockSupport.parkUntil(time);
        } else if (time == 0) {
            LockSupport.park();
        } else {
            LockSupport.parkNanos(time);
        }
    }

    @InPlaceOf(value = Unsafe.class, in = "java.util.concurrent.")
    public static void unpark(Unsafe unsafe, Object thread) {
        if (thread instanceof VirtualThread virtual) {
            virtual.unpark();
        } else {
            unsafe.unpark(thread);
        }
    }
}
