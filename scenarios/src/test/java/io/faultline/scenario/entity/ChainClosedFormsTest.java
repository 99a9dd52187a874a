package io.faultline.scenario.entity;

import static io.faultline.scenario.entity.Chains.attemptsPerCall;
import static io.faultline.scenario.entity.Chains.chain;
import static io.faultline.scenario.entity.Chains.errorRate;
import static io.faultline.scenario.entity.Chains.latencyMillis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.scenario.Sketch;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Chains agree with closed forms, and a chain with one other setting does not.
class ChainClosedFormsTest {
    /// Each of the three callers makes up to three attempts. One at `db` times out after 2 ms.
    private static Sketch threeTiers(String length) {
        return chain(
                length,
                "users Users rate: 50/s, calls: web, retries: 2",
                "web Service workers: 99, serviceTime: 0ms, calls: api, retries: 2",
                "api Service workers: 99, serviceTime: 0ms, calls: db, retries: 2, timeout: 2ms",
                "db Service workers: 99, serviceTime: exponential(mean=10ms)");
    }

    @Test
    void theAttemptsAtADeadLastTierAreTheProductOfThoseOfEachCaller() {
        var dead = threeTiers("5s").fault("{ at: 0s, crash: { nodes: [db] } }");

        assertThat(attemptsPerCall(dead.run(), "db")).isCloseTo(27, withinPercentage(2));
        assertThat(attemptsPerCall(dead.with("entities.web.retries", 0).run(), "db"))
                .isCloseTo(9, withinPercentage(2));
    }

    /// Attempts go on until one succeeds, so their number is geometric, cut off at the product.
    @Test
    @Tag("extended")
    void theAttemptsAtASlowLastTierFollowATruncatedGeometricSeries() {
        double timeouts = Math.exp(-2.0 / 10);
        double expected = (1 - Math.pow(timeouts, 27)) / (1 - timeouts);
        var slow = threeTiers("200s");

        assertThat(attemptsPerCall(slow.run(), "db")).isCloseTo(expected, withinPercentage(3));
        assertThat(attemptsPerCall(slow.with("entities.web.retries", 0).run(), "db"))
                .isNotCloseTo(expected, withinPercentage(10));
    }

    /// A hedged call outlasts t > h with the probability exp(-t/m) exp(-(t-h)/m).
    @Test
    @Tag("extended")
    void hedgingShortensTheTailAsTheMinimumOfTwoExponentialTimesDoes() {
        double unhedged = 10 * Math.log(100);
        double hedged = (unhedged + 10) / 2;
        var plain =
                chain(
                        "20s",
                        "users Users rate: 1000/s, calls: db",
                        "db Service replicas: 2, workers: 99, serviceTime: exponential(mean=10ms)");

        assertThat(latencyMillis(plain.with("entities.users.hedge", "10ms").run(), 0.99))
                .isCloseTo(hedged, withinPercentage(4));
        assertThat(latencyMillis(plain.run(), 0.99)).isCloseTo(unhedged, withinPercentage(4));
    }

    @Test
    @Tag("extended")
    void callsTimeOutAsOftenAsTheResponseTimeOfAnMMcQueueExceedsTheTimeout() {
        double expected = tailOfResponseTime(4, 2.8, 3);
        var queue =
                chain(
                        "400s",
                        "users Users rate: 280/s, calls: db, timeout: 30ms",
                        "db Service workers: 4, serviceTime: exponential(mean=10ms)");

        assertThat(errorRate(queue.run())).isCloseTo(expected, withinPercentage(6));
        assertThat(errorRate(queue.with("entities.db.workers", 5).run()))
                .isNotCloseTo(expected, withinPercentage(30));
    }

    @Test
    void aServiceWithoutAQueueRefusesAsOftenAsErlangsLossFormulaSays() {
        var loss =
                chain(
                        "60s",
                        "users Users rate: 280/s, calls: db",
                        "db Service workers: 4, queue: 0, serviceTime: 10ms");

        assertThat(errorRate(loss.run())).isCloseTo(erlangB(4, 2.8), withinPercentage(6));
        assertThat(errorRate(loss.with("entities.db.queue", 1).run()))
                .isNotCloseTo(erlangB(4, 2.8), withinPercentage(30));
    }

    /// @param load the arrivals in one mean service time
    /// @param time in mean service times
    private static double tailOfResponseTime(int workers, double load, double time) {
        double loss = erlangB(workers, load);
        double waits = workers * loss / (workers - load * (1 - loss));
        double slack = workers - 1 - load;
        return Math.exp(-time) * (1 + waits * (1 - Math.exp(-time * slack)) / slack);
    }

    private static double erlangB(int workers, double load) {
        double loss = 1;
        for (int i = 1; i <= workers; i++) {
            loss = load * loss / (i + load * loss);
        }
        return loss;
    }
}
