package io.faultline.kernel.process;

import static io.faultline.kernel.process.Stage.say;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Interruption;
import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.Test;

/// What it means that places of a resource can be taken away.
class PreemptionTest {

    private static final long LONG = 1_000;

    private final Stage stage = new Stage();
    private final Resource machines = stage.make(() -> Resource.preemptible("machines", 2));

    /// Somebody works, and gives the places back whatever happens.
    private void scheduleWork(long time, String who, int places, int priority, long nanos) {
        stage.at(
                time,
                who,
                () -> {
                    machines.preempt(places, LONG, priority);
                    try {
                        say("has " + places);
                        Kronos.blockingSleep(nanos);
                        say("done");
                    } catch (Interruption e) {
                        var preemption = (Preemption) e.reason();
                        say("lost " + preemption.places() + " since " + preemption.since().nanos());
                    } finally {
                        machines.release(places);
                    }
                });
    }

    @Test
    void aMoreUrgentRequestPreemptsTheLeastUrgentMostRecentHolder() {
        scheduleWork(0, "ann", 1, 5, 100);
        scheduleWork(1, "bob", 1, 5, 100);
        scheduleWork(10, "cat", 1, 1, 20);
        scheduleWork(11, "dan", 1, 1, 20);
        scheduleWork(12, "eve", 1, 1, 20); // as urgent as who has them, and so waits
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "0 ann: has 1",
                        "1 bob: has 1",
                        "10 cat: has 1",
                        "10 bob: lost 1 since 1",
                        "11 dan: has 1",
                        "11 ann: lost 1 since 0",
                        "30 cat: done",
                        "30 eve: has 1",
                        "31 dan: done",
                        "50 eve: done");
        assertThat(machines.inUse()).isZero();
    }

    @Test
    void noHolderIsPreemptedIfTheFreedCapacityWouldNotSuffice() {
        scheduleWork(0, "ann", 1, 5, 100);
        scheduleWork(1, "bob", 1, 1, 30);
        scheduleWork(2, "cat", 2, 2, 10);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "0 ann: has 1",
                        "1 bob: has 1",
                        "31 bob: done",
                        "100 ann: done",
                        "100 cat: has 2",
                        "110 cat: done");
    }

    @Test
    void surplusCapacityFreedByAPreemptionGoesToTheNextWaiter() {
        scheduleWork(0, "ann", 2, 5, 100);
        scheduleWork(1, "bob", 1, 7, 10);
        scheduleWork(2, "cat", 1, 1, 10);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "0 ann: has 2",
                        "2 cat: has 1",
                        "2 ann: lost 2 since 0",
                        "2 bob: has 1",
                        "12 cat: done",
                        "12 bob: done");
    }

    /// A job that is pushed aside comes back and works for as long as was left.
    @Test
    void aPreemptedHolderCanReacquireTheResource() {
        stage.at(
                0,
                "job",
                () -> {
                    machines.acquire(2, LONG, 5);
                    for (long left = 50; left > 0; ) {
                        long begin = Kronos.currentTime();
                        try {
                            Kronos.blockingSleep(left);
                            left = 0;
                        } catch (Interruption e) {
                            left -= Kronos.currentTime() - begin;
                            machines.acquire(2, LONG, 5);
                        }
                    }
                    machines.release(2);
                    say("done");
                });
        scheduleWork(20, "repair", 2, 0, 7);
        stage.run();
        assertThat(stage.said())
                .containsExactly("20 repair: has 2", "27 repair: done", "57 job: done");
        assertThat(machines.inUse()).isZero();
    }

    @Test
    void preemptingANonPreemptibleResourceIsRejected() {
        var desk = stage.make(() -> new Resource("desk", 1));
        stage.at(0, "ann", () -> desk.preempt(1, LONG, 0));
        assertThatThrownBy(stage::run)
                .hasMessageContaining(
                        "desk is not preemptible; create it with Resource.preemptible");
    }
}
