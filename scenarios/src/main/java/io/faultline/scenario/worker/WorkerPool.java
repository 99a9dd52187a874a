package io.faultline.scenario.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// JVMs that do jobs, one at a time each. They stay, since those that have done some are much
/// faster.
public final class WorkerPool {

    /// How often a job is started whose JVM is killed each time.
    private static final int ATTEMPTS = 3;

    private final Supplier<List<String>> options;
    private final Deque<WorkerJvm> idle = new ArrayDeque<>();

    /// @param options for each of them, beside the class path of this one; asked for at each start
    public WorkerPool(Supplier<List<String>> options) {
        this.options = options;
    }

    /// Has a job done in one of them that has nothing to do, or in a new one, and waits for what
    /// comes of it. May be called by several threads at once.
    ///
    /// @param watcher is told of the simulation that the job is about, when that begins
    /// @param isOver whether nothing of the job goes on in the JVM, as far as what came of it
    ///   tells; else that is given up
    /// @param isShort whether the job had too little memory. What earlier jobs have left there can
    ///   be the cause, so it is done again in a JVM that has done none
    /// @throws LostJvmException if the JVM ends before the job does. If a signal has killed it, the
    ///   job is first repeated in another one
    /// @throws AbandonedJobException if the job was interrupted and did not stop
    public <T> T run(
            Job<T> job, Consumer<Running> watcher, Predicate<T> isOver, Predicate<T> isShort) {
        for (int attempt = 1; ; attempt++) {
            var jvm = take();
            boolean isNew = jvm.isNew();
            boolean isFree = false;
            try {
                var done = jvm.run(job, watcher);
                T value = done.value();
                isFree = !done.isLast() && isOver.test(value) && !isShort.test(value);
                if (isNew || !isShort.test(value)) {
                    return value;
                }
            } catch (SpoiledJvmException spoiled) {
                if (isNew) {
                    throw spoiled;
                }
            } catch (LostJvmException lost) {
                if (!lost.wasKilled() || attempt >= ATTEMPTS) {
                    throw lost;
                }
            } finally {
                if (isFree) {
                    synchronized (idle) {
                        idle.push(jvm);
                    }
                } else {
                    jvm.close();
                }
            }
        }
    }

    /// Runs a job in a dedicated JVM, and does not repeat it if that JVM is killed.
    ///
    /// @param options for the JVM, beside the class path of this one
    public static <T> T runOnce(List<String> options, Job<T> job, Consumer<Running> watcher) {
        try (var jvm = new WorkerPool(() -> options).take()) {
            return jvm.run(job, watcher).value();
        }
    }

    /// A pool with the same options and no JVM yet.
    public WorkerPool fresh() {
        return new WorkerPool(options);
    }

    private WorkerJvm take() {
        synchronized (idle) {
            while (!idle.isEmpty()) {
                var jvm = idle.pop();
                if (jvm.isAlive()) {
                    return jvm;
                }
            }
        }
        try {
            return new WorkerJvm(options.get());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start another worker JVM", e);
        }
    }
}
