package java.lang;

import io.faultline.jdk.Carriers;
import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.SimulatedJvm;

import jdk.internal.vm.Continuation;
import jdk.internal.vm.ThreadContainer;

/// The replacement for `new Thread(…)` and `extends Thread`: a virtual thread that looks like a
/// platform thread, so that the simulator can schedule it.
///
/// It belongs to the simulated program of the thread that creates it. Outside a program, it runs on
/// [ordinary carriers][Carriers], and keeps the JVM alive unless it is a daemon.
@InPlaceOf(
        value = Thread.class,
        except = {
            "java.lang.Thread",
            "java.lang.VirtualThread",
            "java.lang.BaseVirtualThread",
            "java.lang.ref.",
            "jdk.internal.misc."
        })
@SuppressWarnings({"PMD.AvoidThreadGroup", "PMD.DontCallThreadRun"}) // Mirrors Thread.
public class ProgramThread extends VirtualThread {

    private final Runnable target;
    private boolean isMainThread;

    public ProgramThread() {
        this(null, null, null, 0, true);
    }

    public ProgramThread(Runnable task) {
        this(null, task, null, 0, true);
    }

    public ProgramThread(ThreadGroup group, Runnable task) {
        this(group, task, null, 0, true);
    }

    public ProgramThread(String name) {
        this(null, null, requireName(name), 0, true);
    }

    public ProgramThread(ThreadGroup group, String name) {
        this(group, null, requireName(name), 0, true);
    }

    public ProgramThread(Runnable task, String name) {
        this(null, task, requireName(name), 0, true);
    }

    public ProgramThread(ThreadGroup group, Runnable task, String name) {
        this(group, task, requireName(name), 0, true);
    }

    public ProgramThread(ThreadGroup group, Runnable task, String name, long stackSize) {
        this(group, task, requireName(name), stackSize, true);
    }

    public ProgramThread(
            ThreadGroup group, Runnable task, String name, long stackSize, boolean inherits) {
        this(null, new Body(), group, task, name, inherits ? 0 : NO_INHERIT_THREAD_LOCALS);
    }

    /// The constructor that `Thread.Builder` uses.
    public ProgramThread(
            ThreadGroup group, String name, int characteristics, Runnable task, long stackSize) {
        this(null, new Body(), group, task, requireName(name), characteristics);
    }

    /// Creates a thread on behalf of the simulator, such as a program's main thread.
    public ProgramThread(SimulatedJvm jvm, Runnable task, String name) {
        this(jvm, new Body(), jvm.group(), task, name, NO_INHERIT_THREAD_LOCALS);
        tid = jvm.nextThreadId();
        isMainThread = true;
    }

    private ProgramThread(
            SimulatedJvm jvm,
            Body body,
            ThreadGroup group,
            Runnable task,
            String name,
            int characteristics) {
        super(
                ProgramThreads.schedulerForNewThread(jvm),
                name != null ? name : ProgramThreads.genThreadName(),
                characteristics,
                body);
        body.thread = this;
        this.target = task;
        var parent = currentThread();
        holder =
                new Thread.FieldHolder(
                        group != null ? group : parent.getThreadGroup(),
                        null,
                        0,
                        Math.min(
                                parent.getPriority(),
                                (group != null ? group : parent.getThreadGroup()).getMaxPriority()),
                        jvm == null && parent.isDaemon());
    }

    private static final class Body implements Runnable {
        private ProgramThread thread;

        @Override
        public void run() {
            if (!(thread.scheduler instanceof SimulatedJvm)) {
                // Unmounted, it would never be woken for a monitor: the JDK's unblocker is off.
                Continuation.pin();
            }
            try {
                thread.run();
            } catch (Throwable thrown) {
                if (thread.isMainThread) {
                    ((SimulatedJvm) thread.scheduler).onMainThreadFailed();
                }
                thread.dispatchUncaughtException(thrown);
            } finally {
                if (thread.scheduler instanceof SimulatedJvm jvm) {
                    jvm.onThreadTerminated(thread);
                } else {
                    Continuation.unpin();
                }
            }
        }
    }

    private static String requireName(String name) {
        if (name == null) {
            throw new NullPointerException("'name' is null");
        }
        return name;
    }

    @Override
    public void run() {
        if (target != null) {
            target.run();
        }
    }

    @Override
    void start(ThreadContainer container) {
        if (state != NEW) {
            throw new IllegalThreadStateException();
        }
        if (scheduler instanceof SimulatedJvm jvm) {
            jvm.onThreadStarted(this);
        } else if (!isDaemon()) {
            Carriers.keepJvmAliveFor(this);
        }
        super.start(container);
    }

    @Override
    public String toString() {
        var group = getThreadGroup();
        return "Thread[#"
                + ProgramThreads.threadId(this)
                + ","
                + getName()
                + ","
                + getPriority()
                + ","
                + (group == null ? "" : group.getName())
                + "]";
    }
}
