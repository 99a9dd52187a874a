package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What becomes of values that other threads send into a run.
class InputTest {

    private static final long NANOS_PER_MILLI = 1_000_000;

    record Sold(int loaves) implements Observation {}

    @Entity
    static class Bakery {
        private int loaves;

        public void bake() {
            loaves++;
            Kronos.sleep(10 * NANOS_PER_MILLI);
            this.bake();
        }

        public void order(int wanted) {
            if (wanted < 0) {
                throw new IllegalArgumentException("no returns");
            }
            Kronos.observe(new Sold(Math.min(wanted, loaves)));
            loaves -= Math.min(wanted, loaves);
        }
    }

    private final Simulation simulation = new Simulation(1);
    private final Input<Integer> orders = startBakeryWithInput(simulation);

    private static Input<Integer> startBakeryWithInput(Simulation simulation) {
        var bakery = new Bakery();
        simulation.within(bakery::bake);
        return new Input<>(bakery::order);
    }

    /// A pace by a clock that stands still while nobody sleeps.
    ///
    /// @param sent what another thread sends when the clock passes a time in nanoseconds
    private Pace fakeClockPace(Map<Long, Integer> sent) {
        var left = new TreeMap<>(sent);
        var clock = new long[1];
        return new Pace(
                1,
                () -> clock[0],
                nanos -> {
                    clock[0] += nanos;
                    while (!left.isEmpty() && left.firstKey() <= clock[0]) {
                        int value = left.pollFirstEntry().getValue();
                        join(Thread.ofPlatform().start(() -> orders.send(value)));
                    }
                });
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static SimTime ms(long time) {
        return new SimTime(time * NANOS_PER_MILLI);
    }

    @Test
    void aPacedRunReceivesInputBetweenTimeSlices() {
        fakeClockPace(
                        Map.of(
                                12 * NANOS_PER_MILLI,
                                1,
                                13 * NANOS_PER_MILLI,
                                2,
                                41 * NANOS_PER_MILLI,
                                9))
                .runUntil(simulation, ms(100), orders);
        assertThat(orders.received())
                .containsExactly(
                        new Input.Received<>(ms(15), 1),
                        new Input.Received<>(ms(15), 2),
                        new Input.Received<>(ms(45), 9));
        assertThat(simulation.trace().stream().map(Trace.Entry::toString))
                .containsExactly(
                        "0.015s Bakery Sold[loaves=1]",
                        "0.015s Bakery Sold[loaves=1]",
                        "0.045s Bakery Sold[loaves=3]");
    }

    @Test
    void inputSentAtTheEndOfARunIsReceivedWhenTheRunContinues() {
        var pace = fakeClockPace(Map.of(20 * NANOS_PER_MILLI, 1));
        pace.runUntil(simulation, ms(20), orders);
        assertThat(orders.received()).isEmpty();
        pace.runUntil(simulation, ms(50), orders);
        assertThat(orders.received()).containsExactly(new Input.Received<>(ms(25), 1));
    }

    @Test
    void replayingTheRecordedInputReproducesTheRun() {
        var live =
                fakeClockPace(
                                Map.of(
                                        12 * NANOS_PER_MILLI,
                                        1,
                                        13 * NANOS_PER_MILLI,
                                        2,
                                        41 * NANOS_PER_MILLI,
                                        9))
                        .runUntil(simulation, ms(100), orders);

        var again = new Simulation(1);
        var input = startBakeryWithInput(again);
        var repeated = input.repeat(again, orders.received(), ms(100));

        assertThat(repeated).isEqualTo(live);
        assertThat(again.fingerprint()).isEqualTo(simulation.fingerprint());
        assertThat(again.eventHash()).isEqualTo(simulation.eventHash());
        assertThat(input.received()).isEqualTo(orders.received());

        var without = new Simulation(1);
        startBakeryWithInput(without).repeat(without, List.of(), ms(100));
        assertThat(without.fingerprint()).isNotEqualTo(simulation.fingerprint());
    }

    @Test
    void aFailedRunReportsThatItsReplayNeedsTheRecordedInput() {
        var pace = fakeClockPace(Map.of(12 * NANOS_PER_MILLI, 1, 41 * NANOS_PER_MILLI, -9));
        assertThatThrownBy(() -> pace.runUntil(simulation, ms(100), orders))
                .hasMessageEndingWith(
                        "replay with: the same model and seed 1, using Input.repeat with the 2"
                                + " values received from other threads");
    }
}
