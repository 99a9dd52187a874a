package io.faultline.kernel.process;

import static io.faultline.kernel.process.Stage.say;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Interruption;
import io.faultline.kernel.RunningEvent;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.entity.Blocking;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.Test;

/// What happens to an event that is interrupted.
class InterruptionTest {

    private final Stage stage = new Stage();
    private RunningEvent work;

    /// Has somebody wait in some way, and say what became of it.
    private void scheduleWait(long time, String who, Runnable waiting) {
        stage.at(
                time,
                who,
                () -> {
                    work = Kronos.running();
                    try {
                        waiting.run();
                        say("goes on");
                    } catch (Interruption e) {
                        say("interrupted: " + e.reason());
                    }
                });
    }

    private void scheduleInterrupt(long time, String who, String whom, Object reason) {
        stage.at(time, who, () -> say(Kronos.interrupt(stage.actor(whom), reason)));
    }

    @Test
    void anInterruptedSleepEndsAtTheInterruptionAndDoesNotWakeAgain() {
        scheduleWait(0, "ann", () -> Kronos.blockingSleep(100));
        scheduleInterrupt(30, "bob", "ann", "fire");
        scheduleWait(40, "ann", () -> Kronos.blockingSleep(20));
        stage.run();
        assertThat(stage.said())
                .containsExactly("30 bob: 1", "30 ann: interrupted: fire", "60 ann: goes on");
        assertThat(stage.simulation().now()).isEqualTo(new SimTime(60));
    }

    /// How a machine that breaks down finishes its work: the reason says for how long it stands.
    @Test
    void interruptedWorkCanResumeWithItsRemainingTime() {
        stage.at(
                0,
                "machine",
                () -> {
                    work = Kronos.running();
                    long left = 100;
                    while (left > 0) {
                        long begin = Kronos.currentTime();
                        try {
                            Kronos.blockingSleep(left);
                            left = 0;
                        } catch (Interruption breakdown) {
                            left -= Kronos.currentTime() - begin;
                            say(left + " left");
                            Kronos.blockingSleep((int) breakdown.reason());
                        }
                    }
                    say("done");
                });
        stage.at(30, "bob", () -> say(work.interrupt(7)));
        stage.at(50, "bob", () -> say(work.interrupt(5)));
        stage.at(200, "bob", () -> say(work.interrupt(5)));
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "30 bob: true",
                        "30 machine: 70 left",
                        "50 bob: true",
                        "50 machine: 57 left",
                        "112 machine: done",
                        "200 bob: false");
    }

    @Test
    void anInterruptedWaiterLeavesTheQueueAndKeepsItsAcquiredResources() {
        var tellers = stage.make(() -> new Resource("tellers", 3));
        stage.at(0, "ann", () -> tellers.acquire(1));
        scheduleWait(
                1,
                "bob",
                () -> {
                    tellers.acquire(1);
                    tellers.acquire(2);
                });
        scheduleWait(2, "cat", () -> tellers.acquire(1));
        scheduleInterrupt(5, "dan", "bob", "phone");
        stage.run();
        assertThat(stage.said())
                .containsExactly("5 dan: 1", "5 bob: interrupted: phone", "5 cat: goes on");
        assertThat(tellers.inUse()).isEqualTo(3);
        assertThat(tellers.queue().cancelled()).isEqualTo(1);
    }

    @Test
    void anInterruptedPutDoesNotDeliverItsElement() {
        var post = stage.make(() -> new Channel<String>("post"));
        var inbox = stage.make(() -> new Store<String>("inbox", 1));
        scheduleWait(0, "ann", () -> post.put("letter"));
        scheduleWait(
                1,
                "bob",
                () -> {
                    inbox.put("first");
                    inbox.put("second");
                });
        scheduleInterrupt(5, "cat", "ann", 1);
        scheduleInterrupt(5, "cat", "bob", 2);
        stage.at(6, "dan", () -> say(post.poll() + " " + inbox.poll() + " " + inbox.poll()));
        stage.run();
        assertThat(stage.said().getLast())
                .isEqualTo("6 dan: Optional.empty Optional[first] Optional.empty");
    }

    @Entity
    static class Clerk {
        @Blocking
        public String serve() {
            Kronos.blockingSleep(50);
            say("served");
            return "stamp";
        }

        @Override
        public String toString() {
            return "clerk";
        }
    }

    @Test
    void aCallContinuesAfterItsCallerIsInterruptedAndItsResultIsDropped() {
        var clerk = stage.make(Clerk::new);
        scheduleWait(0, "ann", () -> say(clerk.serve()));
        scheduleInterrupt(10, "bob", "ann", "closing");
        stage.run();
        assertThat(stage.said())
                .containsExactly("10 bob: 1", "10 ann: interrupted: closing", "50 clerk: served");
    }

    /// The teller is free at 10, and ann has it before she goes on: she keeps it.
    @Test
    void aWaiterThatWasAlreadyServedIsInterruptedAtItsNextWait() {
        var teller = stage.make(() -> new Resource("teller", 1));
        stage.at(0, "bob", teller::acquire);
        scheduleWait(
                1,
                "ann",
                () -> {
                    teller.acquire();
                    say("has it");
                    Kronos.blockingSleep(5);
                });
        stage.at(
                10,
                "bob",
                () -> {
                    teller.release();
                    say(work.interrupt("late"));
                });
        scheduleWait(20, "ann", () -> Kronos.blockingSleep(5));
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "10 bob: true",
                        "10 ann: has it",
                        "10 ann: interrupted: late",
                        "25 ann: goes on");
        assertThat(teller.inUse()).isEqualTo(1);
    }

    @Test
    void anInterruptionThatComesTooLateForAnEventDoesNotReachTheNext() {
        var bell = stage.make(() -> new Signal("bell"));
        scheduleWait(0, "ann", bell::await);
        stage.at(
                10,
                "bob",
                () -> {
                    bell.signal();
                    work.interrupt("late");
                });
        scheduleWait(20, "ann", () -> Kronos.blockingSleep(5));
        stage.run();
        assertThat(stage.said()).containsExactly("10 ann: goes on", "25 ann: goes on");
    }

    @Test
    void anInterruptionAfterASleepHappensAtTheSendersLocalTime() {
        scheduleWait(0, "ann", () -> Kronos.blockingSleep(100));
        stage.at(
                0,
                "bob",
                () -> {
                    Kronos.sleep(30);
                    Kronos.interrupt(stage.actor("ann"), "fire");
                });
        stage.run();
        assertThat(stage.said()).containsExactly("30 ann: interrupted: fire");
    }

    @Test
    void anInterruptionThatIsNotCaughtEndsTheRunAndSaysWhoInterruptedWhom() {
        stage.at(0, "ann", () -> Kronos.blockingSleep(100));
        scheduleInterrupt(30, "bob", "ann", "fire");
        assertThatThrownBy(stage::run)
                .hasCauseInstanceOf(Interruption.class)
                .hasMessageMatching(
                        "run failed at 0\\.00000003s in ann\\.act\\(.*\\): .*Interruption:"
                                + " ann\\.act\\(.*\\) was interrupted by bob\\.act\\(.*\\): fire;"
                                + " seed 1; .*");
    }

    @Test
    void codeOutsideAnEventCanInterruptButCannotBeInterrupted() {
        scheduleWait(0, "ann", () -> Kronos.blockingSleep(100));
        stage.runUntil(10);
        stage.simulation().within(() -> work.interrupt("stop"));
        stage.run();
        assertThat(stage.said()).containsExactly("10 ann: interrupted: stop");
        assertThatIllegalStateException()
                .isThrownBy(() -> stage.make(Kronos::running))
                .withMessageContaining("Kronos.running must be called from an event");
    }
}
