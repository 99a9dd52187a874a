package io.faultline.kernel.process;

import static io.faultline.kernel.process.Stage.say;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Interruption;
import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.concurrent.CancellationException;

/// What work that goes on beside an event promises.
class TaskTest {

    private final Stage stage = new Stage();

    private static Task<String> startCookingTask(long nanos) {
        return Task.start(
                "cooking",
                () -> {
                    Kronos.blockingSleep(nanos);
                    say("cooked");
                    return "soup";
                });
    }

    @Test
    void theCallerContinuesAfterStartingATaskAndJoinReturnsTheResult() {
        stage.at(
                0,
                "ann",
                () -> {
                    var meal = startCookingTask(10);
                    Kronos.blockingSleep(3);
                    say("table laid, " + meal);
                    say(meal.join());
                    say(meal.join() + ", " + meal);
                });
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "3 ann: table laid, task cooking",
                        "10 ann: cooked",
                        "10 ann: soup",
                        "10 ann: soup, task cooking (over)");
    }

    @Test
    void joinWaitsForTheNonBlockingSleepOfATask() {
        stage.at(
                0,
                "ann",
                () -> {
                    Task.start("nap", () -> Kronos.sleep(20)).join();
                    say("rested");
                });
        stage.run();
        assertThat(stage.said()).containsExactly("20 ann: rested");
    }

    @Test
    void aJoinCanHaveATimeout() {
        stage.at(
                0,
                "ann",
                () -> {
                    var meal = startCookingTask(10);
                    say(meal.join(4) + " " + meal.isOver());
                    say(meal.join(6) + " " + meal.isOver());
                });
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "4 ann: Optional.empty false",
                        "10 ann: cooked",
                        "10 ann: Optional[soup] true");
    }

    @Test
    void oneEventCanWaitForTwoTasksAtOnce() {
        stage.at(
                0,
                "ann",
                () -> {
                    var soup = startCookingTask(10);
                    var bread = Task.start("baking", () -> Kronos.blockingSleep(7));
                    say(Awaited.any(soup.joining(), bread.joining()));
                    Awaited.all(soup.joining(), bread.joining());
                    say("served");
                });
        stage.run();
        assertThat(stage.said())
                .containsExactly("7 ann: task baking", "10 ann: cooked", "10 ann: served");
    }

    @Test
    void aFailureIsThrownWhereTheTaskIsJoined() {
        stage.at(
                0,
                "ann",
                () -> {
                    var task =
                            Task.start(
                                    "baking",
                                    () -> {
                                        Kronos.blockingSleep(5);
                                        throw new IOException("oven cold");
                                    });
                    assertThatThrownBy(task::join)
                            .isInstanceOf(IOException.class)
                            .hasMessage("oven cold");
                    assertThatThrownBy(task::join).isInstanceOf(IOException.class);
                    say("bought bread");
                });
        stage.run();
        assertThat(stage.said()).containsExactly("5 ann: bought bread");
    }

    @Test
    void aFailureThatNobodyWaitsForEndsTheRun() {
        stage.at(
                0,
                "ann",
                () ->
                        Task.start(
                                "baking",
                                () -> {
                                    throw new IOException("oven cold");
                                }));
        assertThatThrownBy(stage::run)
                .hasMessageContaining("in ann.baking()")
                .hasRootCauseMessage("oven cold");
    }

    @Test
    void aTaskCanBeInterruptedWhereItWaits() {
        stage.at(
                0,
                "ann",
                () -> {
                    var meal = startCookingTask(10);
                    Kronos.blockingSleep(4);
                    say(meal.interrupt("no gas"));
                    assertThatThrownBy(meal::join)
                            .isInstanceOf(Interruption.class)
                            .hasMessageStartingWith("ann.cooking() was interrupted by ann.act(")
                            .hasMessageEndingWith("): no gas");
                    say(meal.interrupt("no gas"));
                });
        stage.run();
        assertThat(stage.said()).containsExactly("4 ann: true", "4 ann: false");
    }

    @Test
    void interruptingATaskBeforeItStartsCancelsIt() {
        stage.at(
                0,
                "ann",
                () -> {
                    var meal = startCookingTask(10);
                    say(meal + " " + meal.interrupt("no hunger"));
                    assertThatThrownBy(meal::join)
                            .isInstanceOf(CancellationException.class)
                            .hasMessage("task cooking was called off before it began: no hunger");
                });
        stage.run();
        assertThat(stage.said()).containsExactly("0 ann: task cooking (not started) true");
    }

    @Test
    void aTaskBelongsToTheEntityThatStartsIt() {
        stage.at(0, "ann", () -> startCookingTask(10));
        stage.runUntil(5);
        assertThat(stage.simulation().suspensions().getFirst().toString())
                .startsWith("ann.cooking() waits for the end of its sleep since 0.000s");
        assertThat(stage.simulation().suspensions().getFirst().entity())
                .isSameAs(stage.actor("ann"));
    }
}
