package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.Simulation;
import io.faultline.kernel.junit.Replications;
import io.faultline.model.Backoff;
import io.faultline.model.Full;
import io.faultline.model.Jitter;
import io.faultline.model.None;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;

/// Clients that all want to write the same row at once, after M. Brooker, _Exponential backoff and
/// jitter_, AWS Architecture Blog, 2015, and its simulator. Waits that grow help little if all wait
/// equally long; with jitter it takes less than half as many calls.
@Tag("precision")
class ContentionTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");

    /// What a wait is like.
    enum Wait {
        NONE(0, new None()),
        EXPONENTIAL(10, new None()),
        FULL_JITTER(10, new Full());

        private final Backoff backoff;

        Wait(int base, Jitter jitter) {
            backoff = new Backoff(Duration.ofMillis(base), 2, Duration.ofSeconds(2), jitter);
        }
    }

    /// What became of many clients.
    ///
    /// @param writeAttempts how often they have written, or tried to
    /// @param completionSeconds how long it took until all had
    private record Outcome(double writeAttempts, double completionSeconds) {

        static Outcome of(int clients, Wait wait, long seed) {
            var simulation = new Simulation(seed);
            var row = new Row[1];
            simulation.within(() -> {
                row[0] = new Row();
                for (int i = 0; i < clients; i++) {
                    new Writer(row[0], wait.backoff).begin();
                }
            });
            simulation.run();
            return new Outcome(row[0].writeAttempts(), simulation.now().nanos() / 1e9);
        }
    }

    /// The numbers are those of the simulator that came with the article.
    @ParameterizedTest
    @CsvSource({
        " 20, NONE,         152.4, ",
        " 20, EXPONENTIAL,  149.7, ",
        " 20, FULL_JITTER,  100.4, ",
        "100, NONE,        2420,    2.027",
        "100, EXPONENTIAL, 1851,   62.903",
        "100, FULL_JITTER,  796,    5.023",
    })
    void contendingClientsMakeThePublishedNumberOfWriteAttempts(
            int clients, Wait wait, double calls, Double seconds) {
        var seen = simulateOutcomes(clients, wait);
        double tolerance = IS_HIGH_PRECISION ? 0.03 : 0.06;
        assertThat(Replications.of(seen, Outcome::writeAttempts).mean())
                .isCloseTo(calls, within(tolerance * calls));
        if (seconds != null) {
            assertThat(Replications.of(seen, Outcome::completionSeconds).mean())
                    .isCloseTo(seconds, within(0.15 * seconds));
        }
        // Negative control: a client more in ten.
        assertThat(
                        Replications.of(
                                        simulateOutcomes(clients * 11 / 10, wait),
                                        Outcome::writeAttempts)
                                .mean())
                .isGreaterThan((1 + tolerance) * calls);
    }

    private static List<Outcome> simulateOutcomes(int clients, Wait wait) {
        return Replications.run(
                IS_HIGH_PRECISION ? 60 : 8, clients, seed -> Outcome.of(clients, wait, seed));
    }
}
