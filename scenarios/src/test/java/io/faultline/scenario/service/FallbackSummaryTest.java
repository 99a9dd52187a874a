package io.faultline.scenario.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.RecordCopier;
import io.faultline.report.verdict.Note;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScriptedProgram;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Nobody can read the verdict of a run on a fallback without seeing that.
class FallbackSummaryTest {
    private static List<String> summaryLinesWithNote(String topic) {
        var run =
                Run.of(
                        InlineRuns.scenario(
                                "programs: { app: { main: %s } }\nphases: { chaos: 1s }\n",
                                ScriptedProgram.class.getName()),
                        "",
                        "");
        var verdict =
                new Verdict(
                        run.result().verdict().judgements(),
                        List.of(new Note(topic, "db is a substitute")));
        return new Run(RecordCopier.in(run.result(), "verdict", verdict), run.remains())
                .summary()
                .lines()
                .toList();
    }

    @Test
    void onlyAFallbackNoteAppearsDirectlyBelowTheHeadline() {
        assertThat(summaryLinesWithNote(Note.FALLBACK_TOPIC))
                .element(1)
                .isEqualTo("  note  fallback: db is a substitute");
        assertThat(summaryLinesWithNote("substitute"))
                .contains("  note  substitute: db is a substitute")
                .element(1)
                .isEqualTo("");
    }
}
