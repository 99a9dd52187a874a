package io.faultline.scenario.explain;

import io.faultline.kernel.SimTime;
import io.faultline.report.Result;
import io.faultline.report.html.Page;
import io.faultline.report.program.Evidence;
import io.faultline.report.program.EvidenceText;
import io.faultline.report.sequence.MessageSequence;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The explanation of a run that has hints, but no violation.
///
/// @param cycle what entities keep repeating; empty for other systems
/// @param replay the command that reproduces the run
public record HintExplanation(Result result, Optional<Evidence.Lines> cycle, String replay) {

    public static HintExplanation of(Result result, String replay) {
        return new HintExplanation(
                result, result.messageSequence().flatMap(MessageSequence::cycle), replay);
    }

    /// @param limit the maximum number of steps
    public String toText(int limit) {
        var text = new ArrayList<>(List.of(title(), ""));
        for (var hint : result.verdict().hints()) {
            text.add("  hint  " + Quantity.inMilliseconds(hint.sentence()));
            text.add("        to fail on it, expect " + hint.check());
        }
        cycle.ifPresent(it ->
                text.addAll(
                        EvidenceText.formatSection(Evidence.CYCLE_TITLE, it, SimTime.ZERO, limit)));
        text.addAll(List.of("", "reproduce: " + replay));
        return String.join("\n", text) + "\n";
    }

    public String toJson() {
        return ExplainReport.jsonHead(result.scenario(), result.seed(), result.fingerprint())
                .with("replay", replay)
                .with("hints", result.verdict().hints())
                .with("cycle", cycle)
                .toIndentedJson();
    }

    public String toHtml() {
        return new Page("why: " + result.scenario())
                .aboutRun(result.fingerprint())
                .render(html ->
                        html.write(
                                "<h1>Hints</h1>\n<div class=\"card\"><pre>%s</pre></div>\n",
                                toText(Integer.MAX_VALUE)));
    }

    private String title() {
        return "%s, seed %s: no violation (%s)"
                .formatted(result.scenario(), result.seed(), result.verdict().qualifiers());
    }
}
