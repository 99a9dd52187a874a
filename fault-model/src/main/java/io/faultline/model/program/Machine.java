package io.faultline.model.program;

import io.faultline.jdk.GuestJvm;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// What a [Program] has from one start of its node to the next crash.
///
/// Threads run one at a time, and change only where one of them waits: what stands between two
/// waits is done at one instant, whole and undisturbed.
public final class Machine {

    private final Process process;
    private final int incarnation;
    private final MachineDisk disk;
    private final Random random;
    private final Clock clock;
    private final BlockingQueue<Runnable> arrived = new LinkedBlockingQueue<>();
    private final Set<String> roles = new HashSet<>();
    private final Map<Integer, Object[]> staticFields = new HashMap<>();
    private volatile BiConsumer<String, Object> receiver;
    private volatile long taskNanos;

    Machine(Process process, MachineDisk disk, Random random) {
        this.process = process;
        this.incarnation = process.host().incarnation();
        this.disk = disk;
        this.random = random;
        this.clock = new MachineClock(process.host().clock());
    }

    /// What its first thread does.
    void run(Program program) {
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> process.fail(thrown));
        threads("network").newThread(this::receive).start();
        try {
            program.main(this);
        } catch (Exception e) {
            throw Machine.<RuntimeException>undeclared(e);
        }
    }

    @SuppressWarnings("unchecked")
    static <T extends Throwable> T undeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }

    /// Handles one message after the other.
    private void receive() {
        try {
            while (true) {
                arrived.take().run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ThreadFactory threads(String name) {
        return Thread.ofPlatform().name(name).factory();
    }

    /// The name of the program in the scenario, by which others send to it.
    public String name() {
        return process.toString();
    }

    /// The node on which it runs.
    public NodeId node() {
        return host().id();
    }

    /// The clock of the node, which faults can set and have go wrong.
    public Clock clock() {
        return clock;
    }

    /// How many nanoseconds the clock of the node has counted. Like that of `System.nanoTime`, the
    /// number is for differences, and setting the clock does not change it.
    public long nanoTime() {
        var jvm = GuestJvm.here();
        return jvm.outside(jvm.platform()::nanoTime);
    }

    /// Chance, which the seed of the run decides.
    public Random random() {
        return random;
    }

    /// A new thread, which does one task after another. It dies with the node.
    ///
    /// @param name for people
    public ScheduledExecutorService newThread(String name) {
        return newThreads(name, 1);
    }

    /// New threads, which do up to so many tasks at once: a task that waits holds up none but the
    /// last.
    ///
    /// @param name for people
    public ScheduledExecutorService newThreads(String name, int count) {
        return new ScheduledThreadPoolExecutor(count, threads(name)) {
            @Override
            protected void beforeExecute(Thread thread, Runnable task) {
                labour();
            }
        };
    }

    /// Does every task on a thread of its own.
    public Executor executor() {
        var threads = threads("task");
        return task ->
                threads.newThread(
                                () -> {
                                    labour();
                                    task.run();
                                })
                        .start();
    }

    /// What survives a crash.
    public MachineDisk disk() {
        return disk;
    }

    /// Sends something to another program, which may never get it. What is sent is not copied
    /// before it arrives, so send what does not change.
    ///
    /// @param to the name of the other program in the scenario
    public void send(String to, Object what) {
        process.outside(() -> process.post(to, new Parcel(name(), what)));
    }

    /// Says who gets what others send, on a thread of its own: the name of the sender, and what it
    /// has sent. What comes before that is lost.
    public void onMessage(BiConsumer<String, Object> receiver) {
        this.receiver = receiver;
    }

    /// Fields that belong to one start of the program, as its static fields do by themselves.
    ///
    /// @param type the number of a class
    public Object[] staticFields(int type, int count) {
        return staticFields.computeIfAbsent(type, _ -> new Object[count]);
    }

    /// Has every task of its [threads][#newThread] from now on, and the handling of every message,
    /// take so long in the queue of the node, which does one thing after another; before that, they
    /// take no time.
    public void tasksTake(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("a task cannot take " + time);
        }
        taskNanos = time.toNanos();
    }

    /// Says whether the program plays a role from now on, until its node crashes: faults can be
    /// aimed at it by [Plays].
    ///
    /// @param role as a scenario names it, such as `leader`
    public void play(String role, boolean does) {
        if (does) {
            roles.add(role);
        } else {
            roles.remove(role);
        }
    }

    boolean plays(String role) {
        return roles.contains(role);
    }

    /// Has the calling thread wait.
    public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }

    @Override
    public String toString() {
        return name() + " on " + host();
    }

    // What follows is for the parts of a machine.

    Node host() {
        return process.host();
    }

    boolean isUp() {
        return host().isUp() && host().incarnation() == incarnation;
    }

    /// Something has come from another program.
    void arrive(String from, Object what) {
        var by = receiver;
        if (by != null) {
            arrived.add(() -> {
                labour();
                by.accept(from, what);
            });
        }
    }

    /// Waits until the node has done what a task takes, if that is anything.
    private void labour() {
        if (taskNanos > 0 || host().laboursOverMessages()) {
            var turn = Turn.DELIVERY.ofNobody();
            await(done -> host().enqueue(taskNanos, turn, done));
        }
    }

    /// Has the calling thread wait for something of the model.
    ///
    /// @param begins is given a call that posts the event with which it ends
    void await(Consumer<Runnable> begins) {
        var over = new CountDownLatch(1);
        process.outside(() -> begins.accept(() -> process.act(this, over::countDown)));
        boolean wasInterrupted = false;
        while (true) {
            try {
                over.await();
                break;
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
