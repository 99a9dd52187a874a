package io.faultline.supervisor.ptrace;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/// The dedicated thread that issues all `ptrace` requests for one host's native guest processes;
/// Linux accepts them only from the tracer thread. A caller submits a task and blocks, so only one
/// of the two threads runs at a time. When this thread ends, Linux kills the guests.
public final class TracerThread {
    private static final long WATCH_PERIOD_MILLIS = 10;

    private final Semaphore submitted = new Semaphore(0);
    private final Semaphore finished = new Semaphore(0);
    private final Thread thread;
    private final Runnable watchdog;

    private Runnable task;
    private Throwable failure;
    private boolean isLast;

    /// @param context wraps the thread's whole work
    /// @param watchdog called every 10 ms of real time, while a caller waits
    public TracerThread(String name, UnaryOperator<Runnable> context, Runnable watchdog) {
        this.watchdog = watchdog;
        thread = new Thread(context.apply(this::serve), name);
        thread.setDaemon(true);
        thread.start();
    }

    private void serve() {
        for (boolean ends = false; !ends; finished.release()) {
            submitted.acquireUninterruptibly();
            ends = isLast;
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                failure = e;
            }
        }
    }

    /// Runs a task on the tracer thread and rethrows its exception, if any.
    public void run(Runnable next) {
        if (Thread.currentThread() == thread) {
            next.run();
            return;
        }
        task = next;
        submitted.release();
        awaitTask();
        var thrown = failure;
        failure = null;
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown != null) {
            throw (RuntimeException) thrown;
        }
    }

    /// Runs a task, after which the thread ends.
    public void runLast(Runnable last) {
        isLast = true;
        run(last);
    }

    private void awaitTask() {
        boolean wasInterrupted = false;
        while (true) {
            try {
                if (finished.tryAcquire(WATCH_PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
                    break;
                }
                watchdog.run();
            } catch (InterruptedException _) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
