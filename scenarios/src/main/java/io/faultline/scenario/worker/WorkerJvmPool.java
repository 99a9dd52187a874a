package io.faultline.scenario.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A pool of worker JVMs (child processes), each executing one [WorkerJob] at a time. Workers are
/// started on demand and reused, because a warmed-up JVM is much faster. A job is retried if its
/// worker is killed, or if it fails because of what earlier jobs left in the worker.
public final class WorkerJvmPool {

    /// The maximum number of attempts for a job whose worker is killed each time.
    private static final int MAX_ATTEMPTS = 3;

    private final Supplier<JvmCommand> commandSupplier;
    private final Deque<WorkerJvm> idleWorkers = new ArrayDeque<>();

    /// @param commandSupplier is asked at each start of a worker
    public WorkerJvmPool(Supplier<JvmCommand> commandSupplier) {
        this.commandSupplier = commandSupplier;
    }

    /// Runs a job in an idle or new worker and waits for the result. Thread-safe.
    ///
    /// @param watcher receives a handle to the job's simulation when that starts
    /// @param isOver whether the result shows that nothing of the job still runs in the worker;
    ///   otherwise the worker is discarded
    /// @param isShort whether the job ran out of memory. Leftovers of earlier jobs can be the
    ///   cause, so the job is retried until it has run in a fresh worker
    /// @throws LostJvmException if the worker exits before the job ends. If a signal killed the
    ///   worker, the job is first retried in another one
    /// @throws AbandonedJobException if the job was interrupted and did not stop
    public <T> T run(
            WorkerJob<T> job,
            Consumer<SimulationHandle> watcher,
            Predicate<T> isOver,
            Predicate<T> isShort) {
        for (int attempt = 1; ; attempt++) {
            var jvm = acquireWorker();
            boolean isNew = jvm.hasRunNoJob();
            boolean isFree = false;
            try {
                var done = jvm.run(job, watcher);
                T value = done.value();
                isFree = !done.isLastJob() && isOver.test(value) && !isShort.test(value);
                if (isNew || !isShort.test(value)) {
                    return value;
                }
            } catch (TaintedJvmException spoiled) {
                if (isNew) {
                    throw spoiled;
                }
            } catch (LostJvmException lost) {
                if (!lost.wasKilled() || attempt >= MAX_ATTEMPTS) {
                    throw lost;
                }
            } finally {
                if (isFree) {
                    synchronized (idleWorkers) {
                        idleWorkers.push(jvm);
                    }
                } else {
                    jvm.close();
                }
            }
        }
    }

    /// Runs a job in a dedicated JVM, without a retry if that JVM is killed.
    public static <T> T runInDedicatedJvm(
            JvmCommand command, WorkerJob<T> job, Consumer<SimulationHandle> watcher) {
        try (var jvm = new WorkerJvmPool(() -> command).acquireWorker()) {
            return jvm.run(job, watcher).value();
        }
    }

    /// Runs a job in a dedicated JVM, and waits until that has exited.
    public static void runAndAwaitJvmExit(JvmCommand command, WorkerJob<?> job) {
        var jvm = new WorkerJvmPool(() -> command).acquireWorker();
        try (jvm) {
            jvm.run(job, _ -> {}).value();
        }
        jvm.awaitExit();
    }

    /// A pool with the same command and no JVM yet.
    public WorkerJvmPool emptyCopy() {
        return new WorkerJvmPool(commandSupplier);
    }

    private WorkerJvm acquireWorker() {
        synchronized (idleWorkers) {
            while (!idleWorkers.isEmpty()) {
                var jvm = idleWorkers.pop();
                if (jvm.isAlive()) {
                    return jvm;
                }
            }
        }
        try {
            return new WorkerJvm(commandSupplier.get());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start another worker JVM", e);
        }
    }
}
