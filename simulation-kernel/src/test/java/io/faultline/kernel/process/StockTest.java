package io.faultline.kernel.process;

import static io.faultline.kernel.process.Stage.say;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/// What a quantity promises.
class StockTest {

    private final Stage stage = new Stage();
    private final Stock petrol = stage.make(() -> new Stock("petrol", 100, 40));

    private void takes(long time, String who, long amount) {
        stage.at(
                time,
                who,
                () -> {
                    petrol.take(amount);
                    say("took " + amount + ", " + petrol.level() + " left");
                });
    }

    private void puts(long time, String who, long amount) {
        stage.at(
                time,
                who,
                () -> {
                    petrol.put(amount);
                    say("put " + amount);
                });
    }

    @Test
    void aTakeAboveTheCurrentLevelWaitsAndIsNotOvertaken() {
        takes(0, "ann", 30);
        takes(1, "bob", 50);
        takes(2, "cat", 5); // would fit, and waits behind
        puts(3, "dan", 20);
        puts(4, "dan", 70);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "0 ann: took 30, 10 left",
                        "3 dan: put 20",
                        "4 dan: put 70",
                        "4 bob: took 50, 45 left",
                        "4 cat: took 5, 45 left");
    }

    @Test
    void aPutWaitsUntilTheWholeAmountFits() {
        puts(0, "dan", 70);
        takes(1, "ann", 5);
        takes(2, "ann", 5);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "1 ann: took 5, 35 left", "2 ann: took 5, 100 left", "2 dan: put 70");
    }

    @Test
    void aTimedOutTakeRemovesNothingAndUnblocksTheNextWaiter() {
        stage.at(0, "ann", () -> say(petrol.take(60, 9)));
        takes(1, "bob", 10);
        stage.at(2, "cat", () -> say(petrol.take(1, 0)));
        stage.run();
        assertThat(stage.said())
                .containsExactly("2 cat: false", "9 ann: false", "9 bob: took 10, 30 left");
        assertThat(petrol.takes().timedOut()).isEqualTo(2);
    }

    @Test
    void anAmountThatNeverFitsIsRefused() {
        takes(0, "ann", 101);
        assertThatThrownBy(stage::run)
                .hasMessageContaining(
                        "cannot take 101: the amount for stock petrol must be between 1 and 100");
        assertThatThrownBy(() -> stage.make(() -> new Stock("petrol", 100, 101)))
                .hasMessage("the initial level of petrol must be between 0 and 100; got 101");
    }

    @Test
    void theMeanLevelIsWeightedByTime() {
        takes(10, "ann", 40);
        puts(30, "dan", 100);
        stage.runUntil(40);
        assertThat(petrol.meanLevel()).isCloseTo((40 * 10 + 100 * 10) / 40.0, within(1e-12));
        assertThat(petrol).hasToString("stock petrol (100 of 100)");
    }
}
