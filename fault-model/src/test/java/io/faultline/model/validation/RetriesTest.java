package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.junit.Proportion;
import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.Exponential;
import io.faultline.model.Backoff;
import io.faultline.model.Full;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.Discipline;
import io.faultline.model.cluster.Workers;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.model.observation.RequestObserved.RequestRepeated;
import io.faultline.model.observation.RequestObserved.RequestShed;
import io.faultline.model.workload.ClientSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Clients that ask again, against closed forms.
///
/// A partition with c workers and no queue, whose clients ask again when all workers are busy, up
/// to R times, and wait so long before each time that nothing is left of what was the matter
/// (M/M/c/c with widely spaced retries).
///
/// With `a` erlangs of requests, all attempts together are a A erlangs, A = (1 - B^(R+1)) / (1 - B)
/// being how often a client asks on average, and a share of B(a A, c) finds all workers busy by
/// Erlang's loss formula: a fixed point. B^(R+1) of all requests are lost.
@Tag("precision")
class RetriesTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int REPLICATIONS = IS_HIGH_PRECISION ? 40 : 20;

    /// How long a client waits on average before it asks again, in services.
    private static final int MEAN_RETRY_DELAY = IS_HIGH_PRECISION ? 200 : 40;

    /// @param offeredErlangs how many workers the requests would keep busy
    /// @param blockedFraction the share of all attempts that find all workers busy
    /// @param lostFraction the share of all requests
    /// @param meanAttempts how often a client asks on average
    record Case(
            double offeredErlangs,
            int retries,
            double blockedFraction,
            double lostFraction,
            double meanAttempts) {}

    static final List<Case> CASES =
            List.of(
                    new Case(8, 3, 0.232582, 0.0029262, 1.299258),
                    new Case(9, 3, 0.393908, 0.0240756, 1.610191),
                    new Case(12, 3, 0.672648, 0.204716, 2.429448),
                    new Case(8, 0, 0.121661, 0.121661, 1));

    /// The closed form for ten workers.
    private static Case solveClosedForm(double erlangs, int retries) {
        double blocked = 0;
        double attempts = 1;
        for (int i = 0; i < 1000; i++) {
            blocked = erlangLoss(erlangs * attempts);
            attempts = (1 - Math.pow(blocked, retries + 1)) / (1 - blocked);
        }
        return new Case(erlangs, retries, blocked, Math.pow(blocked, retries + 1), attempts);
    }

    /// Erlang's loss formula, by its recursion.
    private static double erlangLoss(double erlangs) {
        double busy = 1;
        for (int workers = 1; workers <= 10; workers++) {
            busy = erlangs * busy / (workers + erlangs * busy);
        }
        return busy;
    }

    /// What is measured once everything that was there at the start has gone.
    private static Case measureSteadyState(double erlangs, int retries, int apart, long seed) {
        var clients =
                new ClientSettings(
                        Duration.ofHours(1),
                        retries,
                        Optional.of(
                                new Backoff(
                                        Duration.ofSeconds(2L * apart),
                                        1,
                                        Duration.ofHours(1),
                                        new Full())),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        var workload =
                RecordCopier.in(
                        Settings.workload(erlangs, new Exponential(1e9)),
                        "clients",
                        Optional.of(clients),
                        "workers",
                        Optional.of(new Workers(10, Optional.of(0), false, Optional.empty())));
        long from = 2L * apart * retries;
        long to = from + (IS_HIGH_PRECISION ? 20_000 : 1000);
        var model = RecordCopier.in(Settings.of(1).with(workload), "observeMessages", false);
        var run = new TestRun(model, seed).until(1000 * to);
        double blocked = 0;
        double served = 0;
        double answered = 0;
        double failed = 0;
        for (var entry : run.trace()) {
            if (entry.time().isBefore(SimTime.of(Duration.ofSeconds(from)))) {
                continue;
            }
            switch (entry.what()) {
                case RequestShed _ -> blocked++;
                case OperationCompleted _ -> served++;
                case RequestAnswered _ -> answered++;
                case RequestFailed _ -> failed++;
                default -> {}
            }
        }
        return new Case(
                erlangs,
                retries,
                blocked / (blocked + served),
                failed / (answered + failed),
                (blocked + served) / (answered + failed));
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void theClosedFormGivesThePublishedBlockingLossAndAttemptFigures(Case c) {
        var computed = solveClosedForm(c.offeredErlangs(), c.retries());
        assertThat(computed.blockedFraction()).isCloseTo(c.blockedFraction(), within(1e-6));
        assertThat(computed.lostFraction()).isCloseTo(c.lostFraction(), within(1e-6));
        assertThat(computed.meanAttempts()).isCloseTo(c.meanAttempts(), within(1e-6));
    }

    /// Load that is 5 % higher in the closed form must be noticed.
    @Test
    @Tag("extended")
    void attemptCountsAndRejectionRatesMatchTheClosedForm() {
        var expected = CASES.getFirst();
        var runs =
                Replications.run(
                        REPLICATIONS, 27, seed -> measureSteadyState(8, 3, MEAN_RETRY_DELAY, seed));
        var higher = solveClosedForm(8.4, 3);
        double precision = IS_HIGH_PRECISION ? 0.02 : 0.1;
        assertAgrees(
                Replications.of(runs, Case::blockedFraction),
                expected.blockedFraction(),
                precision);
        assertAgrees(Replications.of(runs, Case::meanAttempts), expected.meanAttempts(), precision);
        assertDisagrees(Replications.of(runs, Case::blockedFraction), higher.blockedFraction());
        assertDisagrees(Replications.of(runs, Case::meanAttempts), higher.meanAttempts());
        var lost = Replications.of(runs, Case::lostFraction);
        assertThat(lost.judge(expected.lostFraction(), IS_HIGH_PRECISION ? 0.1 : 1))
                .isEqualTo(Verdict.AGREES);
        assertDisagrees(lost, solveClosedForm(8, 0).lostFraction());
    }

    /// Negative control: clients that ask again soon find the same workers busy.
    @Test
    @Tag("extended")
    void closelySpacedRetriesDeviateFromTheClosedForm() {
        var runs = Replications.run(REPLICATIONS, 28, seed -> measureSteadyState(8, 3, 1, seed));
        assertDisagrees(
                Replications.of(runs, Case::blockedFraction), CASES.getFirst().blockedFraction());
    }

    /// A client that sends its request once more after a time h without an answer does so as often
    /// as a service X takes longer, exp(-h) for an exponential one: 5 % more work if h is its 95th
    /// percentile (Dean and Barroso, _The Tail at Scale_, CACM 56(2), 2013). It then has the first
    /// of two answers, so it waits for min(X, h + X'), which is 1 - exp(-h) / 2 on average.
    @Test
    void hedgingAtThe95thPercentileAddsFivePercentMoreRequests() {
        double after = -Math.log(0.05);
        var run = runHedged(after, IS_HIGH_PRECISION ? 100_000 : 4000);
        long requests = run.count(RequestAnswered.class);
        var repeated = new Proportion(run.count(RequestRepeated.class), requests);
        assertThat(repeated.judge(0.05, IS_HIGH_PRECISION ? 0.04 : 0.2)).isEqualTo(Verdict.AGREES);
        assertThat(repeated.judge(0.07, 1)).isEqualTo(Verdict.DISAGREES);
        double latency =
                run.trace()
                        .all(RequestAnswered.class)
                        .mapToDouble(a -> a.latency().toNanos() / 1e9)
                        .average()
                        .orElseThrow();
        assertThat(latency).isCloseTo(1 - 0.05 / 2, within(IS_HIGH_PRECISION ? 0.01 : 0.04));
    }

    /// Ten requests a second, each of which takes 1 s on average and delays no other.
    private static TestRun runHedged(double after, long seconds) {
        var clients =
                new ClientSettings(
                        Duration.ofHours(1),
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Duration.ofNanos((long) (after * 1e9))),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        var workload =
                RecordCopier.in(
                        Settings.workload(10, new Exponential(1e9)),
                        "discipline",
                        Discipline.CONCURRENT,
                        "clients",
                        Optional.of(clients));
        var model = RecordCopier.in(Settings.of(1).with(workload), "observeMessages", false);
        return new TestRun(model, 1).until(1000 * seconds);
    }

    /// N users who think for Z on average and wait for R have N / (R + Z) answers in a second, by
    /// the interactive response time law (Lazowska et al., _Quantitative System Performance_, 1984,
    /// chapter 3): at most what the server can do, however many there are.
    @Test
    void closedLoopUsersOfASaturatedServerObeyLittlesLaw() {
        int users = 20;
        var clients =
                new ClientSettings(
                        Duration.ofHours(1),
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(users),
                        Optional.empty(),
                        Optional.empty());
        // They think for 0.1 s, and the server does 50 operations in a second.
        var workload =
                RecordCopier.in(
                        Settings.workload(200, new Exponential(2e7)),
                        "clients",
                        Optional.of(clients));
        var model = RecordCopier.in(Settings.of(1).with(workload), "observeMessages", false);
        int seconds = IS_HIGH_PRECISION ? 20_000 : 800;
        var run = new TestRun(model, 1).until(1000L * seconds);
        double perSecond = (double) run.count(RequestAnswered.class) / seconds;
        double latency =
                run.trace()
                        .all(RequestAnswered.class)
                        .mapToDouble(a -> a.latency().toNanos() / 1e9)
                        .average()
                        .orElseThrow();
        double precision = IS_HIGH_PRECISION ? 0.01 : 0.03;
        assertThat(perSecond).isCloseTo(50, within(50 * precision));
        assertThat(users / (latency + 0.1)).isCloseTo(perSecond, within(50 * precision));
        // Negative control: as many users who do not think, by the same measurements.
        assertThat(users / latency).isNotCloseTo(perSecond, within(50 * 5 * precision));
    }

    private static void assertAgrees(Replications replications, double expected, double precision) {
        assertThat(replications.judge(expected, precision))
                .as("%s for %s", replications, expected)
                .isEqualTo(Verdict.AGREES);
    }

    private static void assertDisagrees(Replications replications, double expected) {
        assertThat(replications.judge(expected, 1))
                .as("%s for %s", replications, expected)
                .isEqualTo(Verdict.DISAGREES);
    }
}
