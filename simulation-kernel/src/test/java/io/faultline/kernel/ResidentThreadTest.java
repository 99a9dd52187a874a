package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/// The resident thread outlasts runs and pinned events, and runs the events whenever it is free.
class ResidentThreadTest {

    private final List<Thread> eventThreads = new ArrayList<>();
    private final List<Thread> taskThreads = new ArrayList<>();
    private Simulation simulation;
    private ResidentThread resident;

    @BeforeEach
    void acquire() {
        assumeTrue(
                SuspensionMechanism.CARRIERS.isAvailable(),
                "continuations need --add-exports java.base/jdk.internal.vm=ALL-UNNAMED");
        simulation = new Simulation(Simulation.Settings.of(1), SuspensionMechanism.CARRIERS);
        scheduleAt(0, () -> resident = ResidentThread.acquire());
    }

    private void scheduleAt(long nanos, Runnable action) {
        var event =
                new PostedEvent() {
                    @Override
                    protected void run() {
                        action.run();
                    }

                    @Override
                    public Object entity() {
                        return "test";
                    }

                    @Override
                    public String signature() {
                        return "run()";
                    }
                };
        simulation.within(() -> Kronos.after(nanos, () -> simulation.post(event)));
    }

    private void useResidentThread() {
        eventThreads.add(Thread.currentThread());
        resident.run(() -> taskThreads.add(Thread.currentThread()));
    }

    private void schedulePinnedEvent(long from, long until) {
        var wait = new AtomicReference<Suspension>();
        scheduleAt(
                from,
                () -> {
                    wait.set(simulation.suspensionOnThread("a test"));
                    wait.get().awaitOnThread();
                });
        scheduleAt(until, () -> wait.get().resume(null));
    }

    @Test
    void theResidentThreadRunsTheEventsOfLaterRunsAndTheTasksBetweenThem() {
        scheduleAt(1, this::useResidentThread);
        scheduleAt(20, this::useResidentThread);

        simulation.runUntil(new SimTime(10));
        useResidentThread();
        simulation.runUntil(new SimTime(30));

        var thread = taskThreads.getFirst();
        assertThat(taskThreads).containsExactly(thread, thread, thread);
        assertThat(eventThreads).containsExactly(thread, Thread.currentThread(), thread);
        resident.release();
        assertThat(thread.isAlive()).isFalse();
    }

    @Test
    void aPinnedResidentThreadStillRunsTasksAndResumesEventsAfterwards() {
        scheduleAt(1, this::useResidentThread);
        schedulePinnedEvent(2, 20);
        scheduleAt(3, this::useResidentThread);
        scheduleAt(25, this::useResidentThread);

        simulation.runUntil(new SimTime(10));
        simulation.runUntil(new SimTime(30));
        resident.release();

        var thread = taskThreads.getFirst();
        assertThat(taskThreads).containsExactly(thread, thread, thread);
        assertThat(eventThreads).map(thread::equals).containsExactly(true, false, true);
    }

    @Test
    void theCallerGetsTheExceptionOfItsTask() {
        simulation.runUntil(new SimTime(1));
        var failure = new IllegalStateException("of the task");

        assertThatThrownBy(() ->
                        resident.run(() -> {
                            throw failure;
                        }))
                .isSameAs(failure);
        resident.release();
    }
}
