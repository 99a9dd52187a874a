package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.JsonResult;
import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// A run that ends badly is no success unless its scenario speaks of how it is to end.
class SevereFindingsTest {

    private static final String CRASH =
            """
            topology: { partitions: 3, network: { latency: 1ms } }
            protocol:
              detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
            phases: { chaos: 30s, quiet: 60s }
            faults:
              - { at: 1s, crash: { partitions: [$victims] } }
            """;

    private static final String ALL_DEAD = CRASH.replace("$victims", "P0, P1, P2");
    private static final String ONE_DEAD = CRASH.replace("$victims", "P1");

    @TempDir Path folder;

    private static Run run(String text) {
        var whole = "apiVersion: faultline/v1\nname: bad-end\n" + text;
        return Run.of(
                new ScenarioParser(Judge.VOCABULARY)
                        .parse(new Source("bad-end.yaml", whole), Map.of()),
                "replay",
                "test");
    }

    private static Result result(String text) {
        return run(text).result();
    }

    @Test
    void aPermanentQuorumLossWithoutExpectationsIsInconclusive() {
        var verdict = result(ALL_DEAD).verdict();

        assertThat(verdict.exitCode()).isEqualTo(2);
        assertThat(verdict.exitCodeAllowingVacuous()).isEqualTo(2);
        assertThat(verdict.judgements())
                .filteredOn(judgement -> judgement.answer() == Answer.INCONCLUSIVE)
                .singleElement()
                .satisfies(judgement -> assertThat(judgement.finding()).contains("budget"));
        assertThat(result(ONE_DEAD).verdict().exitCode()).isZero();
    }

    @Test
    void aSevereFindingAppearsInTheFirstSummaryLineAndInTheJsonResult() throws IOException {
        var dead = run(ALL_DEAD);
        assertThat(dead.summary().lines().findFirst())
                .contains(
                        "INCONCLUSIVE  bad-end: quorum-loss from 1.000s: the quorum is permanently"
                                + " lost; availability 1.11 %, not restored");
        assertThat(json(dead)).contains("\"grave\": [\n    \"quorum-loss{permanent}\"\n  ]");
        var well = run(ONE_DEAD);
        assertThat(well.summary().lines().findFirst()).contains("HELD  bad-end");
        assertThat(json(well)).contains("\"grave\": [ ]");
    }

    @Test
    void aViolatedExpectationPrecedesASevereFinding() {
        assertThat(headline("expect: { never: [partition-failed] }"))
                .startsWith("VIOLATED (SAFETY)  bad-end: never partition-failed, at ")
                .contains("; the quorum is permanently lost; availability 1.11 %");
        assertThat(headline("thresholds: { suspicion.latency: [max<1s] }"))
                .startsWith("VIOLATED (THRESHOLD)  bad-end: expected suspicion.latency max<1s, ")
                .contains("; the quorum is permanently lost; availability 1.11 %");
    }

    @Test
    void aSevereFindingThatViolatesTheExpectationIsNamedOnce() {
        assertThat(headline("expect: { never: [quorum-loss] }"))
                .isEqualTo(
                        "VIOLATED (LIVENESS)  bad-end: quorum-loss from 1.000s: the quorum is"
                                + " permanently lost; availability 1.11 %, not restored");
    }

    private static String headline(String expectations) {
        return run(ALL_DEAD + expectations).summary().lines().findFirst().orElseThrow();
    }

    private String json(Run run) throws IOException {
        return Files.readString(new JsonResult().write(run.result(), folder));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect: { never: [split-brain] }",
                "expect: { sometimes: [partition-failed] }",
                "expect: { always: [no-false-failure] }",
                "expect: { observed: [{ status-changed: { partition: P0, to: failed } }] }",
                "expect: { never: [recovery-livelock] }",
                "thresholds: { suspicion.latency: [max<5s] }"
            })
    void unrelatedExpectationsLeaveASevereFindingInconclusive(String expected) {
        assertThat(result(ALL_DEAD + expected).verdict().exitCode()).isEqualTo(2);
        assertThat(result(ALL_DEAD + expected).verdict().violated()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "expect: { sometimes: ['quorum-loss{permanent}'] }        | 0",
                "expect: { sometimes: [quorum-lost] }                     | 0",
                "expect: { never: [recovery-completed] }                  | 0",
                "expect: { observed: [{ count: 1, quorum-lost: {} }] }    | 0",
                "thresholds: { quorum.losses: [=3] }                        | 0",
                "expect: { never: [quorum-loss] }                         | 3",
                "expect: { eventually: [{ all-healthy: { within: 30s } }] } | 3"
            })
    void anExpectationThatCoversTheSevereFindingGivesADefiniteVerdict(
            String expected, int exitCode) {
        assertThat(result(ALL_DEAD + expected).verdict().exitCode()).isEqualTo(exitCode);
    }
}
