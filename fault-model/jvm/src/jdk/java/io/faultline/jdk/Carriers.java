package io.faultline.jdk;

import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/// The default scheduler of the patched JDK for virtual threads outside any simulated program, such
/// as those of the code that starts a run. It starts OS carrier threads on demand.
///
/// The JDK's own scheduler cannot be used, because the patch turns the workers of a `ForkJoinPool`
/// into [virtual threads][ProgramThread].
public final class Carriers extends ForkJoinPool {

    private final SynchronousQueue<Runnable> taskHandoff = new SynchronousQueue<>();
    private final DelayQueue<Alarm> alarms = new DelayQueue<>();

    public Carriers() {
        super(1);
        startDaemonThread(
                "alarms",
                () -> {
                    while (true) {
                        alarms.take().task.run();
                    }
                });
    }

    private interface Body {
        void run() throws InterruptedException;
    }

    private static void startDaemonThread(String name, Body body) {
        var thread =
                new Thread(
                        null,
                        () -> {
                            try {
                                body.run();
                            } catch (InterruptedException e) {
                                // Only JVM shutdown interrupts these threads.
                            }
                        },
                        name,
                        0,
                        false);
        thread.setDaemon(true);
        thread.start();
    }

    /// Keeps the JVM from exiting until a thread has terminated.
    public static void keepJvmAliveFor(Thread thread) {
        var keeper =
                new Thread(
                        null,
                        () -> {
                            try {
                                thread.join();
                            } catch (InterruptedException e) {
                                // Only JVM shutdown interrupts this thread.
                            }
                        },
                        "keeper of " + thread.getName(),
                        0,
                        false);
        keeper.setDaemon(false);
        keeper.start();
    }

    @Override
    public void execute(Runnable task) {
        if (!taskHandoff.offer(task)) {
            startDaemonThread(
                    "carrier",
                    () -> {
                        for (var next = task;
                                next != null;
                                next = taskHandoff.poll(10, TimeUnit.SECONDS)) {
                            next.run();
                        }
                    });
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        var alarm = new Alarm(task, System.nanoTime() + unit.toNanos(delay), alarms);
        alarms.add(alarm);
        return alarm;
    }

    private record Alarm(Runnable task, long deadline, DelayQueue<Alarm> queue)
            implements ScheduledFuture<Object> {

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(deadline - ((Alarm) other).deadline, 0);
        }

        @Override
        public boolean cancel(boolean interrupt) {
            return queue.remove(this);
        }

        @Override
        public boolean isCancelled() {
            return !queue.contains(this);
        }

        @Override
        public boolean isDone() {
            return !queue.contains(this);
        }

        @Override
        public Object get() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object get(long time, TimeUnit unit) {
            throw new UnsupportedOperationException();
        }
    }
}
