package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.kernel.SimTime;
import io.faultline.model.RecordCopier;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.LogProfile;
import io.faultline.report.program.SuspectLine;
import io.faultline.scenario.campaign.RunRecord;

import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Groups failures whose log lines also occur in passing runs.
class FailureGroupsTest {

    private static final String RUN_RECORD_TEMPLATE =
            """
            {"schemaVersion": 1, "cell": 0, "seed": %s, "fingerprint": "%s", "eventHash": "0",
             "answer": "%s", "exitCode": %s, "signature": "%s", "findings": {},
             "ending": "end-time", "virtualTime": 1, "events": 1, "effective": [], "coverage": {},
             "measurements": {}, "vacuous": false, "twice": false}
            """;
    private static final String LOST_WRITE_SIGNATURE = "violated (safety): at-least-once";

    /// In how many of 100 passing runs each line occurs.
    private static final Map<String, Integer> PASSING_LINE_COUNTS =
            Map.of("mismatch", 10, "truncating", 14, "dead thread", 40, "timeout", 60);

    private final FailureGroups groups = new FailureGroups();

    @BeforeEach
    void addPassingRunsAndOneGroupOfFailures() {
        for (int run = 0; run < 100; run++) {
            var templates = new TreeSet<Integer>();
            for (var line : PASSING_LINE_COUNTS.entrySet()) {
                if (run < line.getValue()) {
                    templates.add(line.getKey().hashCode());
                }
            }
            if (run < 30) {
                templates.add(run); // a line that no other run has
            }
            addRun(
                    RUN_RECORD_TEMPLATE.formatted(1000 + run, RunRecord.NOTHING, "held", 0, ""),
                    new LogProfile(templates, List.of()));
        }
        for (int seed = 1; seed <= 4; seed++) {
            addFailingRun(seed, Map.of("mismatch", 100, "dead thread", 100));
        }
    }

    private void addRun(String record, LogProfile log) {
        groups.add(RecordCopier.in(RunRecord.ofJson(record), "log", Optional.of(log)));
    }

    private void addFailingRun(int seed, Map<String, Integer> weights) {
        var suspects = new ArrayList<SuspectLine>();
        new TreeMap<>(weights)
                .forEach((text, weight) -> {
                    var line = new Line(suspects.size(), SimTime.ZERO, "server", text);
                    suspects.add(new SuspectLine(text.hashCode(), weight, true, line));
                });
        addRun(
                RUN_RECORD_TEMPLATE.formatted(
                        seed, RunRecord.NOTHING, "violated", 1, LOST_WRITE_SIGNATURE),
                new LogProfile(new TreeSet<>(), suspects));
    }

    /// These runs nominate only a line that most passing runs have too.
    private void addTruncationFailures(int... seeds) {
        for (int seed : seeds) {
            addFailingRun(seed, Map.of("timeout", 100, "truncating", 5));
        }
    }

    private List<Tuple> linesAndSeeds() {
        return groups.groupsBySignature().get(LOST_WRITE_SIGNATURE).stream()
                .map(it -> tuple(it.commonLine().map(CommonLine::text).orElse(""), it.seeds()))
                .toList();
    }

    @Test
    void aRareLineThatAllUngroupedRunsShareNamesTheirGroup() {
        addTruncationFailures(5, 6, 7);

        assertThat(linesAndSeeds())
                .containsExactly(
                        tuple("mismatch", List.of(1L, 2L, 3L, 4L)),
                        tuple("truncating", List.of(5L, 6L, 7L)));
    }

    @Test
    void aLineThatOneUngroupedRunLacksNamesNoGroup() {
        addTruncationFailures(5, 6);
        addFailingRun(7, Map.of("timeout", 100));

        assertThat(linesAndSeeds()).endsWith(tuple("", List.of(5L, 6L, 7L)));
    }

    @Test
    void aRunWithTheLinesOfTwoGroupsJoinsTheMoreSimilarOne() {
        addTruncationFailures(5, 6, 7);
        addFailingRun(8, Map.of("mismatch", 100, "truncating", 5, "timeout", 100));
        addFailingRun(9, Map.of("mismatch", 100, "truncating", 5, "dead thread", 100));

        assertThat(linesAndSeeds())
                .containsExactly(
                        tuple("mismatch", List.of(1L, 2L, 3L, 4L, 9L)),
                        tuple("truncating", List.of(5L, 6L, 7L, 8L)));
    }

    @Test
    void aNewLineInOneOfSeveralRunsIsACoincidence() {
        addTruncationFailures(5, 6);
        addFailingRun(7, Map.of("never seen", 100, "truncating", 5));

        assertThat(linesAndSeeds()).hasSize(2).endsWith(tuple("truncating", List.of(5L, 6L, 7L)));
    }

    @Test
    void aNewLineInTwoRunsFormsAGroup() {
        addTruncationFailures(5, 6);
        addFailingRun(7, Map.of("never seen", 100, "truncating", 5));
        addFailingRun(8, Map.of("never seen", 100, "truncating", 5));

        assertThat(linesAndSeeds()).contains(tuple("never seen", List.of(7L, 8L)));
    }
}
