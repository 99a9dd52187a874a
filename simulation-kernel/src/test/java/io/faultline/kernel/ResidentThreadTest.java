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

    private final List<Thread> ofEvents = new ArrayList<>();
    private final List<Thread> ofTasks = new ArrayList<>();
    private Simulation simulation;
    private ResidentThread resident;

    @BeforeEach
    void acquire() {
        assumeTrue(
                SuspensionMechanism.CARRIERS.isAvailable(),
                "continuations need --add-exports java.base/jdk.internal.vm=ALL-UNNAMED");
        simulation = new Simulation(Simulation.Settings.of(1), SuspensionMechanism.CARRIERS);
        at(0, () -> resident = ResidentThread.acquire());
    }

    private void at(long nanos, Runnable action) {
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

    private void use() {
        ofEvents.add(Thread.currentThread());
        resident.run(() -> ofTasks.add(Thread.currentThread()));
    }

    private void pin(long from, long until) {
        var wait = new AtomicReference<Suspension>();
        at(
                from,
                () -> {
                    wait.set(simulation.suspensionOnThread("a test"));
                    wait.get().awaitOnThread();
                });
        at(until, () -> wait.get().resume(null));
    }

    @Test
    void theResidentThreadRunsTheEventsOfLaterRunsAndTheTasksBetweenThem() {
        at(1, this::use);
        at(20, this::use);

        simulation.runUntil(new SimTime(10));
        use();
        simulation.runUntil(new SimTime(30));

        var thread = ofTasks.getFirst();
        assertThat(ofTasks).containsExactly(thread, thread, thread);
        assertThat(ofEvents).containsExactly(thread, Thread.currentThread(), thread);
        resident.release();
        assertThat(thread.isAlive()).isFalse();
    }

    @Test
    void aPinnedResidentThreadStillRunsTasksAndResumesEventsAfterwards() {
        at(1, this::use);
        pin(2, 20);
        at(3, this::use);
        at(25, this::use);

        simulation.runUntil(new SimTime(10));
        simulation.runUntil(new SimTime(30));
        resident.release();

        var thread = ofTasks.getFirst();
        assertThat(ofTasks).containsExactly(thread, thread, thread);
        assertThat(ofEvents).map(thread::equals).containsExactly(true, false, true);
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
