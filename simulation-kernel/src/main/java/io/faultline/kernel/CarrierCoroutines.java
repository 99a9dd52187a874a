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

    private final Duration watchdogInterval;

    /// The only thread that may run now; null between two runs.
    private volatile Thread activeThread;

    /// The thread that runs the event loop; all other threads are held by pinned coroutines.
    private Thread driverThread;

    /// Runs the event loop, and returns the action with which its thread gives up its turn.
    private Supplier<Runnable> eventLoop;

    /// Null while it has no users.
    private volatile Thread residentThread;

    private int residentUserCount;

    /// Whether the resident thread is neither the driver nor held by a coroutine.
    private boolean isResidentIdle;

    /// What the resident thread does with its next turn, if not null.
    private Runnable pendingResidentTask;

    /// @param watchdogInterval the real time after which a run is reported as slow
    CarrierCoroutines(Duration watchdogInterval) {
        this.watchdogInterval = watchdogInterval;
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
    public Coroutine create(Runnable code) {
        return new PinnableCoroutine(code, this);
    }

    @Override
    public <T> T runEventLoop(Supplier<T> driver, Runnable whenSlow) {
        var result = new CompletableFuture<T>();
        var lastDriver = new CompletableFuture<Thread>();
        eventLoop =
                () -> {
                    try {
                        result.complete(driver.get());
                    } catch (Replaced e) {
                        return () -> passControl(this.driverThread);
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                    return () -> {
                        activeThread = null;
                        lastDriver.complete(Thread.currentThread());
                    };
                };
        if (isResidentIdle) {
            isResidentIdle = false;
            this.driverThread = residentThread;
            passControl(residentThread);
        } else {
            startDriverThread();
        }
        var last = WatchdogWait.await(lastDriver, watchdogInterval, whenSlow);
        if (last != residentThread) {
            awaitTermination(last);
        }
        return WatchdogWait.await(result, watchdogInterval, whenSlow);
    }

    @Override
    public void beforeResume() {
        if (isResidentIdle) {
            isResidentIdle = false;
            driverThread = residentThread;
            throw new Replaced();
        }
    }

    @Override
    public ResidentThread acquireResidentThread() {
        if (residentUserCount++ == 0) {
            residentThread = Thread.currentThread();
        }
        return this;
    }

    @Override
    public void run(Runnable work) {
        var me = Thread.currentThread();
        var before = activeThread;
        if (me == residentThread) {
            work.run();
        } else if (before == null || before == me) {
            var outcome = new FutureTask<>(work, null);
            pendingResidentTask =
                    () -> {
                        outcome.run();
                        passControl(me);
                    };
            passControl(residentThread);
            awaitTurn(me);
            activeThread = before;
            WatchdogWait.await(outcome, watchdogInterval, () -> {});
        }
    }

    @Override
    public void release() {
        if (--residentUserCount > 0) {
            return;
        }
        var former = residentThread;
        residentThread = null;
        if (isResidentIdle) {
            isResidentIdle = false;
            LockSupport.unpark(former);
            if (former != Thread.currentThread()) {
                awaitTermination(former);
            }
        }
    }

    /// Waits for a thread that has nothing left to do, because its stack and its thread-local
    /// variables refer to the run. `join` would wait on a monitor, and a JVM for programs does not
    /// wake the virtual threads of a caller from that.
    private static void awaitTermination(Thread thread) {
        while (thread.isAlive()) {
            Thread.yield();
        }
    }

    private void startDriverThread() {
        // A thread keeps its task, and the JVM keeps the thread for some time after it has ended.
        var body = new AtomicReference<Runnable>(this::runCarrier);
        driverThread = new Thread(null, () -> body.getAndSet(null).run(), "simulation", 0, false);
        driverThread.setDaemon(true);
        activeThread = driverThread;
        driverThread.start();
    }

    private void passControl(Thread to) {
        activeThread = to;
        LockSupport.unpark(to);
    }

    private void runCarrier() {
        var me = Thread.currentThread();
        boolean stays;
        do {
            var handOver = eventLoop.get();
            stays = residentThread == me;
            isResidentIdle |= stays;
            handOver.run();
        } while (stays && awaitTurn(me, () -> residentThread == me));
    }

    private void awaitTurn(Thread me) {
        awaitTurn(me, () -> true);
    }

    /// Waits for the thread's own turn, and runs any tasks meanwhile.
    ///
    /// @return false if it is no longer needed
    private boolean awaitTurn(Thread me, BooleanSupplier isNeeded) {
        while (isNeeded.getAsBoolean()) {
            if (activeThread != me) {
                LockSupport.park(this);
            } else if (pendingResidentTask == null) {
                return true;
            } else {
                var next = pendingResidentTask;
                pendingResidentTask = null;
                next.run();
            }
        }
        return false;
    }

    /// Hands control to the thread of a pinned coroutine until that blocks again or finishes.
    void resumePinned(Thread keeper) {
        var me = Thread.currentThread();
        passControl(keeper);
        awaitTurn(me);
    }

    /// Parks the calling thread with its pinned coroutine until [#resumePinned] resumes it.
    void parkPinned() {
        var me = Thread.currentThread();
        if (driverThread == me) {
            startDriverThread();
        } else {
            passControl(driverThread);
        }
        awaitTurn(me);
    }

    /// Called after a coroutine has yielded or finished on the calling thread.
    ///
    /// @throws Replaced if the thread is no longer the driver
    void onCoroutineLeft() {
        if (driverThread != Thread.currentThread()) {
            throw new Replaced();
        }
    }
}
