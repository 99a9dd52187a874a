package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.junit.Proportion;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.Exponential;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.model.Rate;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.ReplicaObserved.KeyRead;
import io.faultline.model.observation.ReplicaObserved.ReadFailed;
import io.faultline.model.replication.Asked;
import io.faultline.model.replication.Consistency;
import io.faultline.model.script.ReadKey;
import io.faultline.model.script.WriteKey;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Optional;

/// How often a read finds enough replicas, and how old what it finds is, against closed forms.
@Tag("precision")
class QuorumReadsTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");

    /// Each write stays on `w` replicas, and each read asks `r`, chosen by chance. It misses the
    /// last `k` writes with the chance `(C(n − w, r) / C(n, r))^k`: Bailis et al.,
    /// "Probabilistically Bounded Staleness for Practical Partial Quorums" (VLDB 2012). Negative
    /// control: one write more.
    @ParameterizedTest
    @CsvSource({
        "3, ONE, ONE, 1, 0.33333",
        "3, ONE, ONE, 2, 0.55556",
        "3, ONE, ONE, 3, 0.70370",
        "3, ONE, ONE, 5, 0.86831",
        "3, TWO, ONE, 1, 0.66667",
        "3, TWO, ONE, 2, 0.88889",
        "5, TWO, TWO, 1, 0.70000",
    })
    void readStalenessMatchesTheClosedForm(
            int factor, Consistency write, Consistency read, int versions, double fresh) {
        int reads = IS_HIGH_PRECISION ? 60_000 : 3000;
        double precision = IS_HIGH_PRECISION ? 0.02 : 0.09;
        var replication =
                Settings.replication(
                        "factor", factor, "write", write, "read", read, "ask", Asked.ENOUGH);
        var run =
                new TestRun(
                        Settings.of(factor).protocol("replication", Optional.of(replication)), 8);
        for (int i = 1; i <= reads; i++) {
            run.at(2L * i, new WriteKey(0)).at(2L * i + 1, new ReadKey(0));
        }
        var trace = run.until(2L * reads + 10).trace();
        assertThat(
                        checkProportion(
                                trace.all(KeyRead.class)
                                        .filter(it -> it.missed() < versions)
                                        .count(),
                                reads,
                                fresh,
                                precision))
                .isEqualTo(Verdict.AGREES);
        assertThat(
                        checkProportion(
                                trace.all(KeyRead.class)
                                        .filter(it -> it.missed() <= versions)
                                        .count(),
                                reads,
                                fresh,
                                1))
                .isEqualTo(Verdict.DISAGREES);
    }

    private static Verdict checkProportion(
            long successes, long trials, double expected, double precision) {
        return new Proportion(successes, trials).judge(expected, precision);
    }

    /// Each replica is up for nine tenths of the time, so that a majority is by the binomial
    /// distribution. Negative control: all of them have to be.
    @ParameterizedTest
    @CsvSource({"3, 0.972", "5, 0.99144"})
    @Tag("extended")
    void quorumReadAvailabilityMatchesTheClosedForm(int factor, double available) {
        assertThat(
                        measureReadAvailability(factor, Consistency.QUORUM)
                                .judge(available, IS_HIGH_PRECISION ? 0.002 : 0.01))
                .isEqualTo(Verdict.AGREES);
        assertThat(measureReadAvailability(factor, Consistency.ALL).judge(available, 1))
                .isEqualTo(Verdict.DISAGREES);
    }

    private static Proportion measureReadAvailability(int factor, Consistency level) {
        long horizon = IS_HIGH_PRECISION ? 400_000_000 : 10_000_000;
        var replication =
                Settings.replication(
                        "factor",
                        factor,
                        "read",
                        level,
                        "reads",
                        Optional.of(new Rate(0.3)),
                        "timeout",
                        Duration.ofMillis(1));
        var run =
                new TestRun(
                        Settings.of(factor).protocol("replication", Optional.of(replication)), 9);
        for (int rank = 0; rank < factor; rank++) {
            var chance = new RandomStreams(10).stream("lives/" + rank);
            long at = 0;
            while (at < horizon) {
                long down = at + 1 + new Exponential(9e3).sampleNanos(chance);
                at = down + 1 + new Exponential(1e3).sampleNanos(chance);
                run.during(down, at, new Crash(TestRun.partitions(rank), Selector.NOBODY));
            }
        }
        var trace = run.until(horizon).trace();
        long done = trace.all(KeyRead.class).count();
        return new Proportion(done, done + trace.all(ReadFailed.class).count());
    }
}
