package io.faultline.kernel;

import java.io.Serial;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Runs a simulation's coroutines as JDK continuations on dedicated carrier threads, of which only
/// one runs at a time.
///
/// A coroutine that blocks while pinned (below native code or a class initialiser) keeps its
/// thread, and another thread takes over the event loop. This does not affect determinism: the
/// event order alone decides what runs next.
final class CarrierCoroutines implements Coroutines {

    private final Duration patience;

    /// The only thread that may run now.
    private volatile Thread turn;

    /// The thread that runs the event loop; all other threads are held by pinned coroutines.
    private Thread driver;

    private Runnable driving;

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
                        pass(this.driver);
                        return;
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                    lastDriver.complete(Thread.currentThread());
                };
        begin();
        awaitEnd(WatchdogWait.await(lastDriver, patience, whenSlow));
        return WatchdogWait.await(result, patience, whenSlow);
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
        var task = new AtomicReference<>(driving);
        driver = new Thread(null, () -> task.getAndSet(null).run(), "simulation", 0, false);
        driver.setDaemon(true);
        turn = driver;
        driver.start();
    }

    private void pass(Thread to) {
        turn = to;
        LockSupport.unpark(to);
    }

    private void await(Thread me) {
        while (turn != me) {
            LockSupport.park(this);
        }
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
