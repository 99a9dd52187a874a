package io.faultline.kernel.process;

import static io.faultline.kernel.process.Stage.say;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Interruption;
import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.Test;

/// What waiting for several things promises.
class AwaitedTest {

    private final Stage stage = new Stage();
    private final Store<String> orders = stage.make(() -> new Store<>("orders", 2));
    private final Signal bell = stage.make(() -> new Signal("bell"));
    private final Resource ovens = stage.make(() -> new Resource("ovens", 2));
    private final Stock flour = stage.make(() -> new Stock("flour", 100, 0));

    private void scheduleWaitForAny(long time, String who, long patience) {
        stage.at(
                time,
                who,
                () -> {
                    var order = orders.taking();
                    var closing = bell.awaiting();
                    var came = Awaited.any(order, closing, Awaited.delay(patience));
                    say(came + ": " + (came == order ? order.get() : came == closing));
                });
    }

    @Test
    void anyReturnsTheFirstReadyAlternativeAndConsumesNoOther() {
        scheduleWaitForAny(0, "ann", 100);
        stage.at(10, "bob", () -> orders.put("bread"));
        stage.at(10, "bob", bell::signal);
        scheduleWaitForAny(20, "ann", 100);
        stage.at(30, "bob", () -> say(orders.size() + " left"));
        scheduleWaitForAny(40, "ann", 7);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "10 ann: an element of store orders: bread",
                        "20 ann: signal bell: true",
                        "30 bob: 0 left",
                        "47 ann: the end of 0.000000007s: false");
        assertThat(orders.takes().cancelled()).isEqualTo(1);
    }

    @Test
    void anyPrefersTheFirstListedOfSeveralReadyAlternatives() {
        stage.at(0, "bob", () -> orders.put("bread"));
        stage.at(0, "bob", bell::signal);
        scheduleWaitForAny(1, "ann", 0);
        scheduleWaitForAny(2, "ann", 0);
        scheduleWaitForAny(3, "ann", 0);
        stage.run();
        assertThat(stage.said())
                .containsExactly(
                        "1 ann: an element of store orders: bread",
                        "2 ann: signal bell: true",
                        "3 ann: the end of 0.000s: false");
    }

    /// Ann wants two ovens, and bob one: he gets it once she has left the line.
    @Test
    void aWaiterServedByOneAlternativeLeavesTheOtherQueues() {
        stage.at(0, "cat", ovens::acquire);
        stage.at(1, "ann", () -> say(Awaited.any(ovens.acquiring(2), flour.taking(50))));
        stage.at(
                2,
                "bob",
                () -> {
                    ovens.acquire();
                    say("has an oven");
                });
        stage.at(3, "cat", () -> flour.put(60));
        stage.run();
        assertThat(stage.said()).containsExactly("3 ann: 50 of stock flour", "3 bob: has an oven");
        assertThat(flour.level()).isEqualTo(10);
        assertThat(ovens.inUse()).isEqualTo(2);
    }

    @Test
    void allReturnsWhenTheLastRequestIsSatisfied() {
        stage.at(
                0,
                "ann",
                () -> {
                    var order = orders.taking();
                    var oven = ovens.acquiring(2);
                    Awaited.all(order, oven, flour.taking(30));
                    say(order.get() + " " + oven.get());
                });
        stage.at(5, "bob", () -> flour.put(40));
        stage.at(9, "bob", () -> orders.put("bread"));
        stage.at(10, "bob", () -> flour.put(1));
        stage.run();
        assertThat(stage.said()).containsExactly("9 ann: bread 2");
        assertThat(flour.level()).isEqualTo(11);
    }

    @Test
    void resourcesAcquiredBeforeATimeoutStayHeldAndCanBeReleased() {
        stage.at(
                0,
                "ann",
                () -> {
                    var oven = ovens.acquiring(1);
                    var sack = flour.taking(30);
                    say(Awaited.all(8, oven, sack) + " " + oven.isHere() + " " + sack.isHere());
                    ovens.release(oven.get());
                    assertThatThrownBy(sack::get).hasMessageContaining("has not arrived");
                });
        stage.at(9, "bob", () -> flour.put(40));
        stage.run();
        assertThat(stage.said()).containsExactly("8 ann: false true false");
        assertThat(ovens.inUse()).isZero();
        assertThat(flour.level()).isEqualTo(40);
    }

    @Test
    void anInterruptionRemovesTheWaiterFromEveryQueue() {
        stage.at(
                0,
                "ann",
                () -> {
                    try {
                        Awaited.any(orders.taking(), bell.awaiting());
                    } catch (Interruption e) {
                        say(e.reason());
                    }
                });
        stage.at(5, "bob", () -> Kronos.interrupt(stage.actor("ann"), "fire"));
        stage.at(6, "bob", () -> orders.put("bread"));
        stage.run();
        assertThat(stage.said()).containsExactly("5 ann: fire");
        assertThat(orders.size()).isEqualTo(1);
    }

    @Test
    void aSuspensionListsTheAlternativesThatItsEventWaitsFor() {
        stage.at(0, "ann", () -> Awaited.any(orders.taking(), bell.awaiting()));
        stage.run();
        assertThat(stage.simulation().suspensions().getFirst().toString())
                .contains(" waits for an element of store orders or signal bell since 0.000s");
    }

    @Test
    void awaitingTheSameRequestTwiceIsRejected() {
        stage.at(
                0,
                "ann",
                () -> {
                    var order = orders.taking();
                    Awaited.all(order, order);
                });
        assertThatThrownBy(stage::run)
                .hasMessageContaining("an element of store orders is already being awaited");
    }
}
