package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/// An event that waits in place sees what any waiting event sees.
class WaitInPlaceTest {

    private static final class Quick extends PostedEvent {
        private final Runnable code;

        Quick(Runnable code) {
            this.code = code;
        }

        @Override
        protected void run() {
            code.run();
        }

        @Override
        public boolean mayWait() {
            return false;
        }
    }

    /// Five sleepers whose waits overlap at random, in a run that is halted once.
    private static List<String> wakeUps(long seed, Function<Suspension, Object> wait) {
        var simulation = new Simulation(seed);
        var random = new Random(seed);
        var log = new ArrayList<String>();
        Runnable sleeper =
                () -> {
                    for (int i = 0; i < 50; i++) {
                        var alarm = simulation.suspension("its alarm");
                        int delay = random.nextInt(20);
                        simulation.postAfter(delay, 0, new Quick(() -> alarm.resume(delay)));
                        log.add(wait.apply(alarm) + " until " + simulation.now());
                    }
                };
        for (int i = 0; i < 5; i++) {
            simulation.within(() -> simulation.post(sleeper));
        }
        simulation.runUntil(new SimTime(100));
        log.add(simulation.suspensions().size() + " wait after " + simulation.executed());
        simulation.run();
        log.add("hash " + simulation.eventHash());
        return log;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theSameEventsRunAtTheSameTimes(long seed) {
        assertThat(wakeUps(seed, Suspension::awaitInPlace))
                .hasSize(5 * 50 + 2)
                .isEqualTo(wakeUps(seed, Suspension::await));
    }

    @Test
    void theExceptionOfAnotherEventEndsTheRunAndNeverReachesTheWaitingCode() {
        var simulation = new Simulation(1);
        var caught = new ArrayList<Exception>();
        Runnable broken =
                () -> {
                    throw new IllegalStateException("broken");
                };
        Runnable waiter =
                () -> {
                    simulation.postAfter(1, 0, new Quick(broken));
                    try {
                        simulation.suspension("nothing").awaitInPlace();
                    } catch (IllegalStateException e) {
                        caught.add(e);
                    }
                };
        simulation.within(() -> simulation.post(waiter));

        assertThatThrownBy(simulation::run)
                .isInstanceOf(SimulationException.class)
                .hasRootCauseMessage("broken");
        assertThat(caught).isEmpty();
    }
}
