package io.faultline.kernel.process;

import static io.faultline.kernel.process.Stage.say;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// What a signal with a value promises.
class ValueSignalTest {

    private final Stage stage = new Stage();
    private final ValueSignal<Integer> price = stage.make(() -> new ValueSignal<>("price"));

    private void scheduleWait(long time, String who, long nanos) {
        stage.at(time, who, () -> say(price.await(nanos)));
    }

    @Test
    void signalDeliversTheValueToOneWaiterAndSignalAllToEveryWaiter() {
        scheduleWait(0, "ann", 50);
        scheduleWait(1, "bob", 50);
        stage.at(10, "cat", () -> price.signal(7));
        scheduleWait(11, "dan", 50);
        stage.at(20, "cat", () -> price.signalAll(8));
        scheduleWait(30, "ann", 5);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "10 ann: Optional[7]",
                        "20 bob: Optional[8]",
                        "20 dan: Optional[8]",
                        "35 ann: Optional.empty");
    }

    @Test
    void theLatestSignalWithoutAWaiterIsDeliveredToTheNextWaiterOnly() {
        stage.at(0, "cat", () -> price.signal(7));
        stage.at(1, "cat", () -> price.signal(8));
        stage.at(2, "ann", () -> say(price.await()));
        scheduleWait(3, "ann", 0);
        stage.run();
        assertThat(stage.said()).containsExactly("2 ann: 8", "3 ann: Optional.empty");
    }

    @Test
    void signallingNullIsRefused() {
        assertThatThrownBy(() -> price.signal(null))
                .hasMessage(
                        "the value of signal price must not be null; use Signal if there is no"
                                + " value");
    }
}
