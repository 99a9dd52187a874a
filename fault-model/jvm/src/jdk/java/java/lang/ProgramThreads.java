package java.lang;

import io.faultline.jdk.AddedTo;
import io.faultline.jdk.Carriers;
import io.faultline.jdk.InPlaceOf;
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

/// What threads are to the JDK and to programs, as far as only this package can say it.
public final class ProgramThreads {

    /// One runs at a time.
    private static volatile VirtualThread running;

    /// The threads that initialise classes of the JDK; null if there are none.
    private static List<VirtualThread> initialising;

    /// What each entry of [#initialising] gets back afterwards.
    private static List<SavedThreadState> saved;

    private ProgramThreads() {}

    /// The program of the calling thread; null if it belongs to none that runs in virtual time, or
    /// [initialises][Initialising] a class of the JDK.
    public static SimulatedJvm jvm() {
        return Thread.currentThread() instanceof VirtualThread thread && !isInitialising(thread)
                ? jvm(thread)
                : null;
    }

    /// Whether the calling thread belongs to a program.
    public static boolean isHere() {
        return jvm() != null;
    }

    /// The same, also where a class of the JDK is initialised.
    public static SimulatedJvm anyJvm() {
        return Thread.currentThread() instanceof VirtualThread thread ? jvm(thread) : null;
    }

    private static boolean isInitialising(VirtualThread thread) {
        var threads = initialising;
        return threads != null && threads.contains(thread);
    }

    /// The calling thread begins to initialise a class of the JDK.
    @SuppressWarnings("PMD.NonThreadSafeSingleton") // One thread runs at a time.
    public static void initialise() {
        if (Thread.currentThread() instanceof VirtualThread thread && jvm(thread) != null) {
            if (initialising == null) {
                saved = new ArrayList<>();
                initialising = new ArrayList<>();
            }
            initialising.add(thread);
            saved.add(new SavedThreadState(thread));
        }
    }

    /// It has done so.
    public static void initialised() {
        if (Thread.currentThread() instanceof VirtualThread thread && jvm(thread) != null) {
            int innermost = initialising.lastIndexOf(thread);
            initialising.remove(innermost);
            saved.remove(innermost).restore();
            if (initialising.isEmpty()) {
                initialising = null;
            }
        }
    }

    private static SimulatedJvm jvm(VirtualThread thread) {
        return thread.scheduler instanceof SimulatedJvm jvm ? jvm : null;
    }

    /// Has something done by the thread that runs the simulation, in the place of that of the
    /// program: the simulation knows its own thread only.
    ///
    /// It has the number of the program's thread meanwhile, by which the JVM tells who owns a
    /// monitor. Where more than eight are held, the JVM notes the owner of the oldest, which may be
    /// one that the program has.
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
                jvm(thread).platform().breakDown(e);
            }
            throw e;
        } finally {
            carrier.tid = number;
            carrier.setCurrentThread(thread);
        }
    }

    /// Ends the run of the calling thread, if it belongs to a program, with an internal error.
    public static void breakDown(LinkageError error) {
        if (anyJvm() instanceof SimulatedJvm jvm) {
            outside(new Breakdown(jvm, error));
        }
    }

    /// Not a lambda, because linking one may be what has failed.
    private record Breakdown(SimulatedJvm jvm, LinkageError error) implements Supplier<Void> {
        @Override
        public Void get() {
            jvm.platform().breakDown(error);
            return null;
        }
    }

    /// The id by which the JVM knows the calling thread as the owner of a monitor.
    public static long monitorId() {
        return Thread.currentThread().tid;
    }

    /// Changes that id. The JVM reads it when a thread becomes the current one.
    @ChangesCurrentThread
    static void changeId(long id) {
        var thread = (VirtualThread) Thread.currentThread();
        thread.tid = id;
        thread.carrierThread.setCurrentThread(thread);
    }

    /// Below all virtual threads that belong to no program.
    @InPlaceOf(VirtualThread.class)
    public static ForkJoinPool createDefaultScheduler() {
        return new Carriers();
    }

    /// The thread of the JDK that [Waiting] makes unnecessary is not started.
    @InPlaceOf(value = Thread.class, member = "start", in = "java.lang.VirtualThread")
    public static void startNot(Thread unblocker) {}

    /// After a thread has paused.
    @InPlaceOf(VirtualThread.class)
    public static void afterYield(VirtualThread thread) {
        var jvm = jvm(thread);
        if (jvm != null && !jvm.isForcing()) {
            thread.faultlinePauses++;
        }
        thread.afterYield();
        if (jvm != null) {
            jvm.waiting().paused(thread);
        }
    }

    /// Lets go of the thread that ran last, and so of its run, which is over.
    public static void forget() {
        running = null;
    }

    /// Where a virtual thread begins to run, or goes on.
    @InPlaceOf(VirtualThread.class)
    @ChangesCurrentThread
    public static void mount(VirtualThread thread) {
        if (jvm(thread) != null) {
            running = thread;
        }
        thread.mount();
    }

    /// Why the thread that runs now does not come to an end, for people.
    ///
    /// @param looks how often it was asked whether it does
    /// @return null if that is not sure yet
    public static String obstacle(int looks) {
        var thread = running;
        var state = thread.threadState();
        boolean isBlocked = state != Thread.State.RUNNABLE;
        var initialiser =
                SimulatedJvm.staying()
                        .flatMap(it -> Stream.of(it.getStackTrace()))
                        .filter(frame -> frame.getMethodName().equals("<clinit>"))
                        .findFirst();
        if (looks < (isBlocked || initialiser.isPresent() ? 2 : 5)) {
            return null;
        }
        var what = "thread '" + thread.getName() + "' ";
        var where = ", at " + StuckThreads.line(thread);
        if (isBlocked) {
            return what
                    + "waits for a monitor inside the JVM, where the simulation cannot run its"
                    + " owner"
                    + where
                    + "; move that call out of the static initialiser, class loader or native"
                    + " callback that makes it";
        }
        return initialiser.isEmpty()
                ? what + StuckThreads.BUSY + where + "; give that call less work"
                : what
                        + "needs a class whose static initialiser is blocked on another thread, in "
                        + initialiser.get()
                        + where
                        + "; use that class once before starting other threads";
    }

    /// A virtual thread waits that cannot leave the thread that carries it.
    @InPlaceOf(value = Unsafe.class, member = "park", in = "java.lang.VirtualThread")
    public static void parkCarrier(Unsafe unsafe, boolean isAbsolute, long nanos) {
        var jvm = jvm();
        if (jvm == null) {
            unsafe.park(isAbsolute, nanos);
        } else {
            jvm.stay(Thread.currentThread(), nanos);
        }
    }

    /// Such a thread may go on.
    @InPlaceOf(value = Unsafe.class, member = "unpark", in = "java.lang.VirtualThread")
    public static void unparkCarrier(Unsafe unsafe, Object carrier) {
        if (!SimulatedJvm.leave((Thread) carrier)) {
            unsafe.unpark(carrier);
        }
    }

    /// An interrupted thread says so as one of the operating system does.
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
    @InPlaceOf(value = Thread.class, member = "isVirtual", in = InPlaceOf.PROGRAMS)
    public static boolean looksVirtual(Thread thread) {
        return thread instanceof BaseVirtualThread && thread.holder == null;
    }

    /// A thread of the operating system begins. What it did would be no part of the run, so only
    /// those of the JDK may that have to do with no program.
    @InPlaceOf(Thread.class)
    public static void start0(Thread thread) {
        if (!(thread instanceof InnocuousThread)) {
            Refusal.unlessOutside("a thread of the JDK that is not virtual");
        }
        thread.start0();
    }

    /// The thread of a [Cleaner][java.lang.ref.Cleaner] belongs to the program that has it.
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
    static Executor scheduler(SimulatedJvm given) {
        return given == null && jvm() != anyJvm() ? VirtualThread.DEFAULT_SCHEDULER : given;
    }

    /// Threads are numbered in each program.
    @InPlaceOf(Thread.ThreadIdentifiers.class)
    public static long next() {
        var jvm = jvm();
        return jvm == null ? Thread.ThreadIdentifiers.next() : jvm.nextThread();
    }

    /// So are the names of threads that were given none.
    @InPlaceOf(Thread.class)
    public static String genThreadName() {
        var jvm = jvm();
        return jvm == null ? Thread.genThreadName() : jvm.nextThreadName();
    }

    /// The upper half tells programs apart. The method itself is replaced, since calls name it by
    /// any subclass.
    @AddedTo(Thread.class)
    public static long threadId(Thread thread) {
        return (int) thread.tid;
    }

    /// `java.util.concurrent` knows its workers by the threads that carry them.
    @InPlaceOf(value = JavaLangAccess.class, in = "java.util.concurrent.")
    public static Thread currentCarrierThread(JavaLangAccess access) {
        return Thread.currentThread();
    }

    /// Some of the JDK waits without [LockSupport].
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

    /// Threads of a program that wait for a monitor.
    ///
    /// The JVM puts a virtual thread that may try again on a list, which a thread of the JDK takes
    /// from it whenever that is not empty. That would come at any time, so that thread is never
    /// started, and the list is taken here after each step of a program. To take an empty list
    /// blocks, so it is looked first whether one of the threads that wait is on it.
    public static final class Waiting {

        private final List<VirtualThread> threads = new ArrayList<>();

        private void paused(VirtualThread thread) {
            if (waits(thread)) {
                threads.add(thread);
            }
        }

        private static boolean waits(VirtualThread thread) {
            int state = thread.state;
            return state == VirtualThread.BLOCKED
                    || state == VirtualThread.WAIT
                    || state == VirtualThread.TIMED_WAIT;
        }

        /// Whether [#handOver] will make a thread runnable.
        public boolean isAnyFree() {
            for (var thread : threads) {
                if (thread.onWaitingList) {
                    return true;
                }
            }
            return false;
        }

        /// Has those go on that may.
        public void handOver() {
            boolean isAnyFree = false;
            for (int i = threads.size(); --i >= 0; ) {
                var thread = threads.get(i);
                isAnyFree |= thread.onWaitingList;
                if (!waits(thread)) {
                    threads.set(i, threads.getLast());
                    threads.removeLast();
                }
            }
            if (isAnyFree) {
                for (var thread = VirtualThread.takeVirtualThreadListToUnblock();
                        thread != null; ) {
                    var next = thread.next;
                    thread.next = null;
                    thread.onWaitingList = false;
                    thread.unblock();
                    thread = next;
                }
            }
        }
    }
}
