package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.Exponential;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.quorum.StrictMajority;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How long it takes until a partition is left to an operator, after which no quorum comes back by
/// itself: partitions live for a second, and a recovery takes 225 ms, both on average. The times
/// are those of an independent program that knows the same rules.
@Tag("precision")
class EscalationTimeTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int REPLICATIONS = IS_HIGH_PRECISION ? 10_000 : 400;
    private static final double PRECISION = IS_HIGH_PRECISION ? 0.03 : 0.15;
    private static final double LONG_RUN_SECONDS = 4;

    /// Negative control: one permit fewer, or two in place of one.
    @ParameterizedTest
    @CsvSource({
        "10, 1, 3.453",
        "10, 2, 13.258",
        "10, 3, 40.706",
        "20, 1, 2.364",
        "20, 2, 4.222",
        "20, 3, 14.463",
        "100, 1, 2.790",
        "100, 2, 2.507",
        "1000, 1, 4.319",
        "1000, 2, 3.851",
    })
    @Tag("slow")
    void meanTimeToEscalationMatchesAnIndependentSimulation(
            int partitions, int permits, double seconds) {
        assumeTrue(
                IS_HIGH_PRECISION || seconds < LONG_RUN_SECONDS && partitions <= 100,
                "long cases run in `.ci/validate precision`");
        assertThat(
                        timeToEscalation(
                                        partitions,
                                        permits,
                                        Math.min(REPLICATIONS, 400_000 / partitions))
                                .judge(seconds, PRECISION))
                .isEqualTo(Verdict.AGREES);
        int others = permits == 1 ? 2 : permits - 1;
        assertThat(timeToEscalation(partitions, others, 100).judge(seconds, 1))
                .isEqualTo(Verdict.DISAGREES);
    }

    private static Replications timeToEscalation(int partitions, int permits, int runs) {
        var crew = new Crew(partitions, 1, 0.225, permits);
        var recovery = new Exponential(crew.repair() * Crew.SECOND);
        return Replications.of(
                runs,
                33,
                seed ->
                        crew.run(seed, recovery, new StrictMajority(), 1)
                                .until(Escalated.class::isInstance)
                                .seconds());
    }
}
