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

    private void scheduleTake(long time, String who, long amount) {
        stage.at(
                time,
                who,
                () -> {
                    petrol.take(amount);
                    say("took " + amount + ", " + petrol.level() + " left");
                });
    }

    private void schedulePut(long time, String who, long amount) {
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
        scheduleTake(0, "ann", 30);
        scheduleTake(1, "bob", 50);
        scheduleTake(2, "cat", 5); // would fit, and waits behind
        schedulePut(3, "dan", 20);
        schedulePut(4, "dan", 70);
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
        schedulePut(0, "dan", 70);
        scheduleTake(1, "ann", 5);
        scheduleTake(2, "ann", 5);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "1 ann: took 5, 35 left", "2 ann: took 5, 100 left", "2 dan: put 70");
    }

    @Test
    void aTimedOutTakeRemovesNothingAndUnblocksTheNextWaiter() {
        stage.at(0, "ann", () -> say(petrol.take(60, 9)));
        scheduleTake(1, "bob", 10);
        stage.at(2, "cat", () -> say(petrol.take(1, 0)));
        stage.run();
        assertThat(stage.said())
                .containsExactly("2 cat: false", "9 ann: false", "9 bob: took 10, 30 left");
        assertThat(petrol.takes().timedOut()).isEqualTo(2);
    }

    @Test
    void anAmountAboveTheCapacityIsRefused() {
        scheduleTake(0, "ann", 101);
        assertThatThrownBy(stage::run)
                .hasMessageContaining(
                        "cannot take 101: the amount for stock petrol must be between 1 and 100");
        assertThatThrownBy(() -> stage.make(() -> new Stock("petrol", 100, 101)))
                .hasMessage("the initial level of petrol must be between 0 and 100; got 101");
    }

    @Test
    void theMeanLevelIsWeightedByTime() {
        scheduleTake(10, "ann", 40);
        schedulePut(30, "dan", 100);
        stage.runUntil(40);
        assertThat(petrol.meanLevel()).isCloseTo((40 * 10 + 100 * 10) / 40.0, within(1e-12));
        assertThat(petrol).hasToString("stock petrol (100 of 100)");
    }
}
