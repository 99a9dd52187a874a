package io.faultline.scenario.explain;

import io.faultline.report.Result;
import io.faultline.report.html.Page;
import io.faultline.report.program.Evidence;
import io.faultline.report.program.EvidenceHtml;
import io.faultline.report.program.EvidenceText;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.Fields;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The explanation of a failed or inconclusive run of real programs, as text, JSON or HTML. It
/// presents the evidence recorded for each failed check, and needs no counterfactual reruns.
///
/// @param verdict that of the run
/// @param evidence not empty; the first is explained in full
public record ProgramExplanation(
        String scenario, long seed, String fingerprint, Answer verdict, List<Evidence> evidence) {

    public ProgramExplanation {
        evidence = List.copyOf(evidence);
    }

    /// The explanation of a run; empty for a model, or if no check failed.
    public static Optional<ProgramExplanation> of(Result result) {
        return Optional.of(result.evidence())
                .filter(evidence -> !evidence.isEmpty())
                .map(evidence ->
                        new ProgramExplanation(
                                result.scenario(),
                                result.seed(),
                                result.fingerprint(),
                                result.verdict().answer(),
                                evidence));
    }

    /// Whether several calls failed or were slow.
    public boolean showsOutage() {
        return evidence.getFirst().load().isPresent();
    }

    /// The explanation that a `result.json` stores; empty if there is no such file, or if it has no
    /// evidence for a violation.
    public static Optional<ProgramExplanation> readFrom(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            var fields = Fields.read(Files.readString(file));
            return fields.has("evidence") && fields.text("verdict").equals("violated")
                    ? Optional.of(fields.as(ProgramExplanation.class))
                            .filter(it -> !it.evidence.isEmpty())
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new DamagedResults(file, "its evidence is invalid");
        }
    }

    /// @param replay the command that reproduces the run
    /// @param limit the maximum number of entries in each list
    public String toText(String replay, int limit, Advice advice) {
        return toText(replay, EvidenceText.terminalLines(evidence.getFirst(), limit), advice);
    }

    /// A known mechanism takes the place of the evidence.
    public String toBriefText(String replay, int limit, Advice advice) {
        return advice.mechanism().isEmpty()
                ? toText(replay, limit, advice)
                : toText(replay, List.of(), advice);
    }

    private String toText(String replay, List<String> details, Advice advice) {
        var first = evidence.getFirst();
        var text = new ArrayList<String>();
        text.add(ExplainReport.firstLine(scenario, seed, first.check(), verdict));
        text.add(first.finding());
        text.addAll(advice.mechanismLines());
        text.addAll(details);
        if (evidence.size() > 1) {
            text.addAll(
                    List.of(
                            "",
                            Quantity.count(
                                    evidence.size() - 1,
                                    verdict == Answer.INCONCLUSIVE
                                            ? "other inconclusive check"
                                            : "other failed check")));
            evidence.stream()
                    .skip(1)
                    .forEach(it -> text.add("  " + it.check() + ": " + it.finding()));
        }
        text.addAll(advice.remedyLines(replay));
        text.addAll(List.of("", "reproduce: " + replay));
        return String.join("\n", text) + "\n";
    }

    /// @param replay the command that reproduces the run
    public String toJson(String replay, Advice advice) {
        var json =
                ExplainReport.jsonHead(scenario, seed, fingerprint)
                        .with("explained", evidence.getFirst().check())
                        .with("finding", evidence.getFirst().finding())
                        .with("replay", replay)
                        .with("evidence", evidence);
        return advice.addTo(json).toIndentedJson();
    }

    /// @param replay the command that reproduces the run
    public String toHtml(String replay, Advice advice) {
        var first = evidence.getFirst();
        return new Page("why: " + scenario)
                .aboutRun(fingerprint)
                .styledBy("program.css")
                .render(html -> {
                    advice.write(
                            Advice.banner(scenario, seed, first.check(), verdict, first.finding()),
                            replay,
                            html);
                    // The evidence stands in for an unknown mechanism.
                    html.foldedUnless(
                            advice.mechanism().isEmpty(),
                            () -> {
                                html.section("Witness");
                                EvidenceHtml.write(evidence, html);
                            });
                });
    }
}
