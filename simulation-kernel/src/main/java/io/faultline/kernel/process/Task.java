package io.faultline.kernel.process;

import io.faultline.kernel.PostedEvent;
import io.faultline.kernel.RunningEvent;
import io.faultline.kernel.Simulation;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;

/// A concurrent activity in a simulation that an event starts and may join later, like a `Future`
/// in virtual time.
///
/// ```java
/// var cooking = Task.start("cooking", () -> kitchen.cook(order));   // a blocking event method
/// lay(table);
/// var meal = cooking.join();
/// ```
///
/// The code runs as a separate event, at the local time and on behalf of the entity of the starting
/// event. The task ends when the code returns. It does not wait for events that the code only
/// posts, such as calls of void event methods; mark a method `@Blocking` to wait for it.
///
/// An exception from the code is rethrown where the task is joined. If no event is joining the task
/// at that moment, the exception ends the run, as in any event, so that no failure goes unseen.
///
/// @param <T> the result type
public final class Task<T> {

    private final Place place;
    private final Line<T> joiners;
    private final Object entity;

    private RunningEvent runningEvent;
    private boolean isFinished;
    private T result;
    private Throwable thrown;

    private Task(String name) {
        place = new Place("Task", name);
        joiners = new Line<>(place);
        var starter = place.runningEvent();
        entity = starter == null ? null : starter.entity();
    }

    /// Starts a task without a result.
    ///
    /// @param name appears in messages, as in `ann.cooking() waits for …` and `waits for task
    ///   cooking`
    /// @throws IllegalStateException outside a run
    public static Task<Void> start(String name, Runnable code) {
        return new Task<Void>(name)
                .scheduleStart(
                        () -> {
                            code.run();
                            return null;
                        },
                        code);
    }

    /// Starts a task with a result.
    ///
    /// @param name appears in messages, as in `ann.cooking() waits for …` and `waits for task
    ///   cooking`
    /// @throws IllegalStateException outside a run
    public static <T> Task<T> start(String name, Callable<T> code) {
        return new Task<T>(name).scheduleStart(code, code);
    }

    private Task<T> scheduleStart(Callable<T> code, Object written) {
        Simulation.current("Task.start").post(new Work(code, written));
        return this;
    }

    /// Waits until the task has ended. Rethrows any exception of its code, even a checked one.
    ///
    /// @return the task's result
    public T join() {
        var joining = joining();
        Awaited.all(joining);
        return joining.get();
    }

    /// Waits until the task has ended, or a timeout elapses. Rethrows any exception of its code,
    /// even a checked one.
    ///
    /// @param nanos the timeout; zero or more
    /// @return the task's result; empty after a timeout, or if the result is null
    public Optional<T> join(long nanos) {
        var joining = joining();
        return Awaited.all(nanos, joining) ? Optional.ofNullable(joining.get()) : Optional.empty();
    }

    /// The end of this task as one alternative of a composite wait.
    public Awaited<T> joining() {
        return new QueuedAwaited<>(joiners, "task " + place) {
            @Override
            boolean comesAtOnce() {
                place.arrive("Task.join");
                if (isFinished) {
                    complete(resultOrThrow());
                }
                return isFinished;
            }

            @Override
            T value(T item) {
                return result;
            }
        };
    }

    /// Interrupts the code where it is blocked; see [RunningEvent#interrupt]. A task that has not
    /// started is cancelled instead: it never runs, and an event that joins it gets a
    /// [CancellationException].
    ///
    /// @param reason passed to the interrupted code
    /// @return false if the task has ended, or interrupts itself, in which case nothing happens
    public boolean interrupt(Object reason) {
        place.arrive("Task.interrupt");
        if (isFinished) {
            return false;
        }
        if (runningEvent != null) {
            return runningEvent.interrupt(reason);
        }
        recordOutcome(
                null,
                new CancellationException(
                        "task %s was called off before it began: %s".formatted(place, reason)));
        return true;
    }

    /// Whether the code has returned or thrown, or the task was cancelled.
    public boolean isOver() {
        place.catchUp();
        return isFinished;
    }

    private T resultOrThrow() {
        if (thrown != null) {
            throw Task.<RuntimeException>sneakyThrow(thrown);
        }
        return result;
    }

    /// Records the outcome and wakes the joiners.
    ///
    /// @return whether there was a joiner
    private boolean recordOutcome(T result, Throwable thrown) {
        this.isFinished = true;
        this.result = result;
        this.thrown = thrown;
        boolean told = false;
        for (var next = joiners.first(); next != null; next = joiners.first()) {
            if (thrown == null) {
                joiners.go(next);
            } else {
                joiners.leave(next);
                next.fail(thrown);
            }
            told = true;
        }
        return told;
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> E sneakyThrow(Throwable thrown) throws E {
        throw (E) thrown;
    }

    @Override
    public String toString() {
        return "task "
                + place
                + (isFinished ? " (over)" : runningEvent == null ? " (not started)" : "");
    }

    /// The event in which the code runs.
    private final class Work extends PostedEvent {
        private final Callable<T> code;
        private final Object originalCode;

        /// @param originalCode the caller's original `Runnable` or `Callable`
        Work(Callable<T> code, Object originalCode) {
            this.code = code;
            this.originalCode = originalCode;
        }

        @Override
        protected void run() throws Throwable {
            if (isFinished) {
                return; // The task was cancelled.
            }
            runningEvent = place.runningEvent();
            T made;
            try {
                made = code.call();
                place.arrive("Task.end"); // Catch up with the local clock of the code.
            } catch (Throwable failure) {
                if (recordOutcome(null, failure)) {
                    return;
                }
                throw failure;
            }
            recordOutcome(made, null);
        }

        @Override
        public Object entity() {
            return entity;
        }

        @Override
        public String signature() {
            return place + "()";
        }

        @Override
        protected Object modelCode() {
            return originalCode;
        }
    }
}
