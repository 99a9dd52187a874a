package io.faultline.kernel;

import java.io.Serial;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Coroutines on threads that do nothing else, of which one runs at a time.
///
/// A coroutine that waits where it cannot be left, below native code or a class initialiser, keeps
/// its thread, and another one drives the run on. That takes no part in what happens: whose turn it
/// is, the events say.
final class CarrierCoroutines implements Coroutines {

    private final Duration patience;

    /// Which thread runs.
    private volatile Thread turn;

    /// The one that resumes coroutines; the others were kept by one.
    private Thread driver;

    private Runnable driving;

    /// @param patience how long, in real time, before a run is called slow
    CarrierCoroutines(Duration patience) {
        this.patience = patience;
    }

    /// Ends a thread that drove the run until a coroutine kept it.
    @SuppressWarnings("PMD.DoNotExtendJavaLangError") // Who catches exceptions must not catch it.
    private static final class Replaced extends Error {
        @Serial private static final long serialVersionUID = 1;

        Replaced() {
            super(null, null, false, false);
        }
    }

    @Override
    public Coroutine make(Runnable code) {
        return new CarriedCoroutine(code, this);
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
        awaitEnd(Patience.await(lastDriver, patience, whenSlow));
        return Patience.await(result, patience, whenSlow);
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

    /// Runs what keeps a thread until it waits again or is over.
    void lend(Thread keeper) {
        var me = Thread.currentThread();
        pass(keeper);
        await(me);
    }

    /// Keeps the calling thread until [#lend] has it go on.
    void keep() {
        var me = Thread.currentThread();
        if (driver == me) {
            begin();
        } else {
            pass(driver);
        }
        await(me);
    }

    /// A coroutine has left the calling thread.
    ///
    /// @throws Replaced if that does not drive the run any more
    void left() {
        if (driver != Thread.currentThread()) {
            throw new Replaced();
        }
    }
}
