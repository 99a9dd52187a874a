package io.faultline.scenario.entity;

import static io.faultline.scenario.entity.EntityRuns.lines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.model.history.AttemptSeries;
import io.faultline.model.history.AttemptSeries.Attempt;
import io.faultline.report.TextSummary;
import io.faultline.report.page.HtmlReport;
import io.faultline.report.timeline.Life;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.Sketch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Bundled services call several others, cache, shed load and restart.
class CallGraphTest {
    private static final long SECOND = 1_000_000_000;

    /// @param entries each with its name, as in `db: serviceTime: 1ms`
    private static Sketch graph(String users, String... entries) {
        var sketch =
                Scenario.v2("graph")
                        .with("topology.network.latency", "0ms")
                        .chaos("60s")
                        .with("entities.users", "{ class: faultline.Users, %s }".formatted(users));
        for (var entry : entries) {
            var parts = entry.split(": ", 2);
            sketch =
                    sketch.with(
                            "entities." + parts[0],
                            "{ class: faultline.Service, %s }".formatted(parts[1]));
        }
        return sketch;
    }

    private static List<Attempt> attempts(Run run, String callee) {
        return run.result().clientHistory().requests().dependencies().stream()
                .filter(it -> it.callee().equals(callee))
                .flatMap(it -> it.series().attempts(Long.MAX_VALUE))
                .toList();
    }

    private static double rate(Run run, String callee, int from, int to) {
        return (double)
                        attempts(run, callee).stream()
                                .filter(it ->
                                        it.sentAt() >= from * SECOND && it.sentAt() < to * SECOND)
                                .count()
                / (to - from);
    }

    private static double meanMillis(Run run, String callee) {
        return attempts(run, callee).stream()
                        .mapToLong(Attempt::latencyNanos)
                        .average()
                        .orElseThrow()
                / 1e6;
    }

    private static double successShare(Run run, String callee) {
        return attempts(run, callee).stream()
                .mapToInt(it ->
                        it.outcome() == AttemptSeries.Outcome.ANSWERED
                                        && !it.isError()
                                        && !it.isRefusal()
                                ? 1
                                : 0)
                .average()
                .orElseThrow();
    }

    /// The maximum of n exponential times has the mean 1 + 1/2 + … + 1/n.
    @ParameterizedTest
    @CsvSource({"in-turn, 30", "parallel, 18.33", "by-weight, 10"})
    void theLatencyOfAFanOutHasItsClosedForm(String fanOut, double millis) {
        var leaf = ": workers: 99, serviceTime: exponential(mean=10ms)";
        var run =
                graph(
                                "rate: 100/s, calls: api",
                                "api: workers: 99, serviceTime: 0ms, calls: [a, b, c], fanOut: "
                                        + fanOut,
                                "a" + leaf,
                                "b" + leaf,
                                "c" + leaf)
                        .run();
        assertThat(meanMillis(run, "api")).isCloseTo(millis, withinPercentage(3));
    }

    @Test
    void weightsDivideTheLoad() {
        var run =
                graph(
                                "rate: 100/s, calls: { a: { weight: 3 }, b: {} }, fanOut:"
                                        + " by-weight",
                                "a: serviceTime: 1ms",
                                "b: serviceTime: 1ms")
                        .run();
        assertThat(rate(run, "a", 0, 60)).isCloseTo(75, withinPercentage(4));
        assertThat(rate(run, "b", 0, 60)).isCloseTo(25, withinPercentage(7));
    }

    /// At the rate r, with n entries and the hit rate h, the database gets r·(1 − h +
    /// h·exp(−r·h·t/n)).
    @Test
    void theLoadBehindAColdCacheHasItsClosedForm() {
        var run =
                graph(
                                "rate: 500/s, calls: cache",
                                "cache: workers: 99, serviceTime: 0ms, calls: db, hitRate: 90%,"
                                        + " entries: 4500",
                                "db: workers: 99, serviceTime: 1ms")
                        .fault("{ during: 19900ms..20s, crash: { nodes: [cache] } }")
                        .run();
        assertThat(rate(run, "db", 0, 19)).isCloseTo(50, withinPercentage(8));
        for (int from : List.of(0, 10, 20)) {
            assertThat(rate(run, "db", 20 + from, 30 + from))
                    .isCloseTo(
                            50 + 450 * (Math.exp(-from / 10.0) - Math.exp(-from / 10.0 - 1)),
                            withinPercentage(8));
        }
    }

    /// Little's law: 100 users, who think for 900 ms and wait for 100 ms.
    @Test
    void aPopulationSlowsDownWithTheSystem() {
        assertThat(
                        rate(
                                graph(
                                                "population: 100, thinkTime: 900ms, calls: db",
                                                "db: workers: 100, serviceTime: 100ms")
                                        .run(),
                                "db",
                                10,
                                60))
                .isCloseTo(100, withinPercentage(1));
        assertThat(
                        rate(
                                graph(
                                                "population: 100, thinkTime: 900ms, calls: db,"
                                                        + " timeout: 1m",
                                                "db: workers: 2, serviceTime: 100ms")
                                        .run(),
                                "db",
                                10,
                                50))
                .isCloseTo(20, withinPercentage(1));
    }

    @Test
    void aPoolLimitsTheRequestsOfOneEdge() {
        var run =
                graph(
                                "rate: 100/s, calls: { db: { pool: 2, poolWait: 0s } }",
                                "db: workers: 99, serviceTime: 100ms")
                        .run();
        // Erlang's loss formula for two servers and an offered load of 10.
        assertThat(rate(run, "db", 0, 60)).isCloseTo(100 * (1 - 50.0 / 61), withinPercentage(4));
    }

    @Test
    void aBreakerSparesADeadServiceAndAnOptionalCallDoesNotFail() {
        var run =
                graph(
                                "rate: 100/s, calls: api",
                                "api: workers: 999, serviceTime: 1ms, calls: { ads: { timeout:"
                                        + " 50ms, breaker: { reset: 10s }, optional: true } }",
                                "ads: serviceTime: 1ms")
                        .fault("{ during: 0s..50s, crash: { nodes: [ads] } }")
                        .run();
        assertThat(rate(run, "ads", 1, 50)).isLessThan(1);
        assertThat(successShare(run, "api")).isOne();
    }

    @Test
    void sheddingKeepsTheLatencyAndTheGoodputOfAnOverloadedService() {
        var run = graph("rate: 200/s, calls: db", "db: serviceTime: 10ms, shedAfter: 100ms").run();
        assertThat(successShare(run, "db")).isCloseTo(0.5, withinPercentage(3));
        assertThat(meanMillis(run, "db")).isLessThan(110);
    }

    @ParameterizedTest
    @CsvSource({"50/s, false", "200/s, true"})
    void livenessProbesRestartOnlyAnOverloadedService(String rate, boolean restarts) {
        assertThat(
                        lines(
                                        graph(
                                                "rate: %s, calls: db".formatted(rate),
                                                "db: serviceTime: 10ms, livenessPeriod: 2s,"
                                                        + " restartAfter: 5s"))
                                .stream()
                                .anyMatch(it -> it.contains("3 failed liveness probes")))
                .isEqualTo(restarts);
    }

    @Test
    void aRestartLoopNamesTheProbeAndTheColdCacheAndHasNoEndOfItsOutage() throws IOException {
        var result =
                graph(
                                "rate: 20/s, calls: web, timeout: 10s",
                                "web: workers: 4, serviceTime: 20ms, hitRate: 90%, entries: 100,"
                                    + " calls: db, timeout: 10s, livenessPeriod: 2s, restartAfter:"
                                    + " 5s",
                                "db: workers: 8, serviceTime: 300ms..600ms")
                        .chaos("20s")
                        .quiet("80s")
                        .fault("{ during: 7s..15s, slow-node: { nodes: [web], factor: 15 } }")
                        .never("metastable")
                        .run()
                        .result();
        long kills = result.timeline().lives("web").stream().filter(Life::hasFailed).count();
        assertThat(kills).isGreaterThan(3);
        assertThat(String.join(" ", result.mechanism().orElseThrow().lines()))
                .contains(
                        "web was restarted " + kills + " times",
                        "3 liveness probes",
                        "emptied the cache of web");
        var text = new StringBuilder();
        new TextSummary(false).print(result, text);
        assertThat(text)
                .contains("not seen", "longest outage at least", "(" + kills + " times in total)");
    }

    @Test
    void exhaustedWorkersAreNamedWithWhatTheyWaitForAndCharted(@TempDir Path folder)
            throws IOException {
        var healthy =
                graph(
                                "rate: 40/s, calls: gateway",
                                "gateway: workers: 10, serviceTime: 2ms, calls: [eu, us], fanOut:"
                                        + " by-weight, timeout: 10m",
                                "eu: workers: 50, serviceTime: 100ms",
                                "us: workers: 50, serviceTime: 100ms")
                        .threshold("error.rate", "<15%");
        assertThat(healthy.run().mustHold().result().mechanism()).isEmpty();
        var result =
                healthy.fault("{ during: 5s..55s, slow-node: { nodes: [eu], factor: 200 } }")
                        .run()
                        .result();
        assertThat(String.join(" ", result.mechanism().orElseThrow().lines()))
                .contains("all 10 workers of gateway were busy", "waiting for eu.");
        assertThat(new HtmlReport().write(result, folder))
                .content()
                .contains("gateway queue", "requests waited", "gateway success");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    calls: { db: { timout: 1s } }        | did you mean 'timeout'
                    calls: { db: { weight: 2 } }         | weight' has no effect without 'fanOut: by-weight'
                    calls: [db, db]                      | must name each callee once
                    calls: { db: 3 }                     | must name each callee once
                    calls: db, breaker: { failure: 3 }   | failures
                    calls: db, poolWait: 1s              | poolWait' has no effect without 'pool'
                    calls: db, population: 5             | population' has no effect without 'thinkTime'
                    """)
    void aMistakeIsNamed(String keys, String message) {
        assertThatThrownBy(graph("rate: 1/s, " + keys, "db: serviceTime: 1ms")::scenario)
                .hasMessageContaining(message);
    }
}
