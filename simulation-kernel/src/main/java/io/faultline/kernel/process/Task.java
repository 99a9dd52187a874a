package io.faultline.kernel.process;

import io.faultline.kernel.PostedEvent;
import io.faultline.kernel.RunningEvent;
import io.faultline.kernel.Simulation;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;

/// Work that an event starts and does not wait for, or waits for later.
///
/// ```java
/// var cooking = Task.start("cooking", () -> kitchen.cook(order));   // a blocking event method
/// lay(table);
/// var meal = cooking.join();
/// ```
///
/// The code runs as an event of its own, at the local clock of the event that starts it and in the
/// name of the same entity. The task is over when the code has returned: what the code merely
/// posts, as calls of event methods without a result do, it does not wait for. A method that a task
/// is to wait for is `@Blocking`.
///
/// If the code throws, that is thrown where the task is joined. If no event waits for the task when
/// it happens, it ends the run, as in any event, so that no failure goes unseen.
///
/// @param <T> the result
public final class Task<T> {

    private final Place place;
    private final Line<T> joiners;
    private final Object entity;

    private RunningEvent running;
    private boolean over;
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
    /// @param name for people, who read `ann.cooking() waits for …` and `waits for task cooking`
    /// @throws IllegalStateException outside a run
    public static Task<Void> start(String name, Runnable code) {
        return new Task<Void>(name)
                .post(
                        () -> {
                            code.run();
                            return null;
                        },
                        code);
    }

    /// Starts a task with a result.
    ///
    /// @param name for people, who read `ann.cooking() waits for …` and `waits for task cooking`
    /// @throws IllegalStateException outside a run
    public static <T> Task<T> start(String name, Callable<T> code) {
        return new Task<T>(name).post(code, code);
    }

    private Task<T> post(Callable<T> code, Object written) {
        Simulation.current("Task.start").post(new Work(code, written));
        return this;
    }

    /// Waits until the task is over. What its code threw is thrown, undeclared.
    ///
    /// @return its result
    public T join() {
        var joining = joining();
        Awaited.all(joining);
        return joining.get();
    }

    /// Waits until the task is over, but not for longer than a time. What its code threw is thrown,
    /// undeclared.
    ///
    /// @param nanos how long at most; zero or more
    /// @return its result; empty if the time was over first, or if that was null
    public Optional<T> join(long nanos) {
        var joining = joining();
        return Awaited.all(nanos, joining) ? Optional.ofNullable(joining.get()) : Optional.empty();
    }

    /// Its end, to wait for together with other things.
    public Awaited<T> joining() {
        return new AwaitedInLine<>(joiners, "task " + place) {
            @Override
            boolean comesAtOnce() {
                place.arrive("Task.join");
                if (over) {
                    come(resultOrFailure());
                }
                return over;
            }

            @Override
            T value(T item) {
                return result;
            }
        };
    }

    /// Interrupts the code where it waits, see [RunningEvent#interrupt]. A task that has not begun
    /// is called off instead: it never begins, and an event that joins it gets a
    /// [CancellationException].
    ///
    /// @param reason what the interrupted code is to know
    /// @return false if the task is over, or interrupts itself, in which case nothing happens
    public boolean interrupt(Object reason) {
        place.arrive("Task.interrupt");
        if (over) {
            return false;
        }
        if (running != null) {
            return running.interrupt(reason);
        }
        end(
                null,
                new CancellationException(
                        "task %s was called off before it began: %s".formatted(place, reason)));
        return true;
    }

    /// Whether the code has returned or thrown, or the task was called off.
    public boolean isOver() {
        place.catchUp();
        return over;
    }

    private T resultOrFailure() {
        if (thrown != null) {
            throw Task.<RuntimeException>undeclared(thrown);
        }
        return result;
    }

    /// Tells those who wait.
    ///
    /// @return whether there was one
    private boolean end(T result, Throwable thrown) {
        this.over = true;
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
    private static <E extends Throwable> E undeclared(Throwable thrown) throws E {
        throw (E) thrown;
    }

    @Override
    public String toString() {
        return "task " + place + (over ? " (over)" : running == null ? " (not started)" : "");
    }

    /// The event in which the code runs.
    private final class Work extends PostedEvent {
        private final Callable<T> code;
        private final Object written;

        /// @param written the code as the caller has written it
        Work(Callable<T> code, Object written) {
            this.code = code;
            this.written = written;
        }

        @Override
        protected void run() throws Throwable {
            if (over) {
                return; // It was called off.
            }
            running = place.runningEvent();
            T made;
            try {
                made = code.call();
                place.arrive("Task.end"); // What the code has slept ahead counts.
            } catch (Throwable failure) {
                if (end(null, failure)) {
                    return;
                }
                throw failure;
            }
            end(made, null);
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
            return written;
        }
    }
}
