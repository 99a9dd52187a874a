package io.faultline.kernel;

import java.io.Serial;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Runs a simulation's coroutines as JDK continuations on dedicated carrier threads, of which only
/// one runs at a time.
///
/// A coroutine that blocks while pinned (below native code or a class initialiser) keeps its
/// thread, and another thread takes over the event loop. This does not affect determinism: the
/// event order alone decides what runs next.
///
/// A carrier ends when it has nothing left to do, unless it is the [ResidentThread]. That one takes
/// the event loop back as soon as it is free, and runs the tasks of other threads while it waits.
final class CarrierCoroutines implements Coroutines, ResidentThread {

    private final Duration patience;

    /// The only thread that may run now; null between two runs.
    private volatile Thread turn;

    /// The thread that runs the event loop; all other threads are held by pinned coroutines.
    private Thread driver;

    /// Runs the event loop, and returns the action with which its thread gives up its turn.
    private Supplier<Runnable> driving;

    /// Null while it has no users.
    private volatile Thread resident;

    private int users;

    /// Whether the resident thread is neither the driver nor held by a coroutine.
    private boolean isResidentIdle;

    /// What the resident thread does with its next turn, if not null.
    private Runnable task;

    /// @param patience the real time after which a run is reported as slow
    CarrierCoroutines(Duration patience) {
        this.patience = patience;
    }

    /// Unwinds a former driver thread once its pinned coroutine has released it.
    @SuppressWarnings("PMD.DoNotExtendJavaLangError") // Must bypass catch (Exception).
    private static final class Replaced extends Error {
        @Serial private static final long serialVersionUID = 1;

        Replaced() {
            super(null, null, false, false);
        }
    }

    @Override
    public Coroutine make(Runnable code) {
        return new PinnableCoroutine(code, this);
    }

    @Override
    public <T> T drive(Supplier<T> driver, Runnable whenSlow) {
        var result = new CompletableFuture<T>();
        var lastDriver = new CompletableFuture<Thread>();
        driving =
                () -> {
                    try {
                        result.complete(driver.get());
                    } catch (Replaced e) {
                        return () -> pass(this.driver);
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                    return () -> {
                        turn = null;
                        lastDriver.complete(Thread.currentThread());
                    };
                };
        if (isResidentIdle) {
            isResidentIdle = false;
            this.driver = resident;
            pass(resident);
        } else {
            begin();
        }
        var last = WatchdogWait.await(lastDriver, patience, whenSlow);
        if (last != resident) {
            awaitEnd(last);
        }
        return WatchdogWait.await(result, patience, whenSlow);
    }

    @Override
    public void beforeResume() {
        if (isResidentIdle) {
            isResidentIdle = false;
            driver = resident;
            throw new Replaced();
        }
    }

    @Override
    public ResidentThread acquireResidentThread() {
        if (users++ == 0) {
            resident = Thread.currentThread();
        }
        return this;
    }

    @Override
    public void run(Runnable work) {
        var me = Thread.currentThread();
        var before = turn;
        if (me == resident) {
            work.run();
        } else if (before == null || before == me) {
            var outcome = new FutureTask<>(work, null);
            task =
                    () -> {
                        outcome.run();
                        pass(me);
                    };
            pass(resident);
            await(me);
            turn = before;
            WatchdogWait.await(outcome, patience, () -> {});
        }
    }

    @Override
    public void release() {
        if (--users > 0) {
            return;
        }
        var former = resident;
        resident = null;
        if (isResidentIdle) {
            isResidentIdle = false;
            LockSupport.unpark(former);
            if (former != Thread.currentThread()) {
                awaitEnd(former);
            }
        }
    }

    /// Waits for a thread that has nothing left to do, because its stack and its thread-local
    /// variables refer to the run. `join` would wait on a monitor, and a JVM for programs does not
    /// wake the virtual threads of a caller from that.
    private static void awaitEnd(Thread thread) {
        while (thread.isAlive()) {
            Thread.yield();
        }
    }

    private void begin() {
        // A thread keeps its task, and the JVM keeps the thread for some time after it has ended.
        var body = new AtomicReference<Runnable>(this::carry);
        driver = new Thread(null, () -> body.getAndSet(null).run(), "simulation", 0, false);
        driver.setDaemon(true);
        turn = driver;
        driver.start();
    }

    private void pass(Thread to) {
        turn = to;
        LockSupport.unpark(to);
    }

    private void carry() {
        var me = Thread.currentThread();
        boolean stays;
        do {
            var handOver = driving.get();
            stays = resident == me;
            isResidentIdle |= stays;
            handOver.run();
        } while (stays && await(me, () -> resident == me));
    }

    private void await(Thread me) {
        await(me, () -> true);
    }

    /// Waits for the thread's own turn, and runs any tasks meanwhile.
    ///
    /// @return false if it is no longer needed
    private boolean await(Thread me, BooleanSupplier isNeeded) {
        while (isNeeded.getAsBoolean()) {
            if (turn != me) {
                LockSupport.park(this);
            } else if (task == null) {
                return true;
            } else {
                var next = task;
                task = null;
                next.run();
            }
        }
        return false;
    }

    /// Hands control to the thread of a pinned coroutine until that blocks again or finishes.
    void lend(Thread keeper) {
        var me = Thread.currentThread();
        pass(keeper);
        await(me);
    }

    /// Parks the calling thread with its pinned coroutine until [#lend] resumes it.
    void keep() {
        var me = Thread.currentThread();
        if (driver == me) {
            begin();
        } else {
            pass(driver);
        }
        await(me);
    }

    /// Called after a coroutine has yielded or finished on the calling thread.
    ///
    /// @throws Replaced if the thread is no longer the driver
    void left() {
        if (driver != Thread.currentThread()) {
            throw new Replaced();
        }
    }
}
