package io.faultline.report.page;

import io.faultline.model.Kind;
import io.faultline.report.Result;
import io.faultline.report.TermDefinitions;
import io.faultline.report.UnexpectedFinding;
import io.faultline.report.diagnosis.Certificate;
import io.faultline.report.diagnosis.Certificate.Fact;
import io.faultline.report.diagnosis.Finding.Certainty;
import io.faultline.report.html.Html;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Narration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// The sections of a run's page that list its checks and its findings.
final class CheckSections {

    private static final int MAX_FACTS = 20;

    private static final int MAX_FINDINGS = 12;

    private CheckSections() {}

    static void expectations(Result result, Html html) {
        html.section("expectations", "Expectations");
        judgements(result.verdict().byUrgency(), result, html);

        for (var note : result.verdict().notes()) {
            html.write(
                    "<p class=\"note\"><b>%s:</b> %s.</p>\n",
                    Html.capitalise(note.topic()), note.text());
        }
    }

    private static void judgements(List<Judgement> judgements, Result result, Html html) {
        var meaning = new TermDefinitions(result.definitions());
        var times = RunBanner.times(result);
        var table =
                html.startTable("judgements", judgements)
                        .textColumns("Result", "Expectation", "Concern", "Finding", "Watched");
        table.writeRows(judgement -> {
            var answer = Kind.name(judgement.answer());
            html.write(
                    "<td><span class=\"badge %s\">%s %s</span></td><td>",
                    answer, judgement.answer().mark(), answer);
            meaning.writeExpandableTerm(judgement.check(), html);
            html.write("</td><td>%s</td>", Kind.name(judgement.concern()));
            html.appendElement("td", times.in(RunBanner.capitalise(judgement.remark(), result)));
            html.appendElement(
                    "td",
                    judgement
                            .watched()
                            .map(it -> it.describe(result.outcome().clock()))
                            .orElse(""));
        });
        html.appendRaw("\n");
    }

    static void findings(Result result, Html html) {
        if (result.findings().isEmpty() && result.found().isEmpty()) {
            return;
        }
        html.section("found", "Findings");
        var kinds = new LinkedHashMap<String, List<Integer>>();
        for (int i = 0; i < result.findings().size(); i++) {
            var finding = result.findings().get(i);
            kinds.computeIfAbsent(finding.label() + finding.certainty(), _ -> new ArrayList<>())
                    .add(i);
        }
        // What a check forbids comes first.
        var unchecked = result.found().stream().map(it -> it.name() + Certainty.FOUND).toList();
        for (var kind : List.copyOf(kinds.keySet())) {
            if (!unchecked.contains(kind)
                    && result.findings().get(kinds.get(kind).getFirst()).isCertain()) {
                card(kinds.remove(kind), result, html);
            }
        }
        for (var found : result.found()) {
            html.appendRaw("<div class=\"card finding\">");
            var indices = kinds.remove(found.name() + Certainty.FOUND);
            if (indices == null) {
                broken(found, result, html);
            } else {
                findings(indices, result, html);
            }
            speaking(found, html);
            html.appendRaw("</div>\n");
        }
        kinds.values().forEach(it -> card(it, result, html));
        html.appendRaw(
                "<p class=\"note\">A finding affects the verdict only if the scenario has an"
                        + " expectation about it. <code>result.json</code> has the full"
                        + " certificates.</p>\n");
    }

    private static void card(List<Integer> indices, Result result, Html html) {
        html.appendRaw("<div class=\"card finding\">");
        findings(indices, result, html);
        html.appendRaw("</div>\n");
    }

    /// A promise that was broken.
    private static void broken(UnexpectedFinding found, Result result, Html html) {
        boolean isPromise =
                found.check().filter(it -> it.kind() == CheckKind.INVARIANT).isPresent();
        html.write("<h3><span class=\"badge violated\">%s</span> ", isPromise ? "broken" : "found");
        new TermDefinitions(result.definitions()).writeExpandableTerm(found.name(), html);
        html.appendRaw("</h3>\n");
        html.appendElement(
                "p",
                Html.withFullStop(
                        RunBanner.times(result)
                                .in(RunBanner.capitalise(found.sentence(), result))));
    }

    /// How a scenario speaks of what was found.
    private static void speaking(UnexpectedFinding found, Html html) {
        html.appendRaw("<p class=\"speak\">");
        found.yamlToForbid().ifPresent(line -> html.write("To fail on it: <code>%s</code> ", line));
        html.write(
                "To accept it: <code>%s</code> under <code>expect</code></p>\n", found.accepts());
    }

    /// The findings of one kind.
    private static void findings(List<Integer> indices, Result result, Html html) {
        var first = result.findings().get(indices.getFirst());
        html.write(
                "<h3><span class=\"badge %s\">%s</span> ",
                first.isCertain() ? "violated" : "inconclusive", Kind.name(first.certainty()));
        new TermDefinitions(result.definitions()).writeExpandableTerm(first.label(), html);
        html.appendRaw("</h3>\n");
        for (int index : indices.subList(0, Math.min(MAX_FINDINGS, indices.size()))) {
            var finding = result.findings().get(index);

            html.write(
                    "<p id=\"finding-%s\"><span data-finding=\"%s\">From %s to %s</span>:"
                            + " %s.</p>\n",
                    index + 1,
                    index + 1,
                    RunBanner.times(result).format(finding.from()),
                    RunBanner.times(result).format(finding.to()),
                    RunBanner.times(result).in(finding.sentence()));
            certificate(finding.certificate(), result, html);
        }
        if (indices.size() > MAX_FINDINGS) {
            html.appendElement(
                    "p", "… and " + Quantity.count(indices.size() - MAX_FINDINGS) + " more.");
        }
    }

    /// The sets, facts and cycle on which a finding rests.
    private static void certificate(Certificate certificate, Result result, Html html) {
        var facts = certificate.facts();
        html.write(
                "<details><summary>Certificate: %s%s</summary>\n",
                Kind.name(certificate).replace('-', ' '),
                facts.isEmpty() ? "" : ", " + Quantity.count(facts.size(), "fact"));
        var inShort = certificate.inShort(result.reading());
        if (!inShort.isEmpty()) {
            html.appendRaw("<ul>");
            inShort.forEach(line -> html.appendElement("li", RunBanner.capitalise(line, result)));
            html.appendRaw("</ul>\n");
        }
        if (!facts.isEmpty()) {
            facts(facts.subList(0, Math.min(MAX_FACTS, facts.size())), result, html);
        }
        if (facts.size() > MAX_FACTS) {
            html.appendElement("p", "… and " + Quantity.count(facts.size() - MAX_FACTS) + " more.");
        }
        if (!certificate.details().isEmpty()) {
            html.appendRaw("<ol>");
            certificate.details().forEach(detail -> html.appendElement("li", detail));
            html.appendRaw("</ol>\n");
        }
        html.appendRaw("</details>\n");
    }

    private static void facts(List<Fact> facts, Result result, Html html) {
        var table =
                html.startTable("numbers", facts)
                        .numberColumns("Time", "Entry")
                        .textColumns("Fact", "Observation");
        table.writeRows(fact -> {
            var entry = result.trace().get(fact.entry());
            html.numberCell("Time", RunBanner.times(result).format(entry.time()));
            html.write(
                    "<td class=\"number\" data-column=\"Entry\"><span"
                            + " data-event=\"%s\">%s</span></td><td>%s</td><td>%s</td>",
                    fact.entry(),
                    Quantity.count(fact.entry()),
                    RunBanner.capitalise(fact.text(), result),
                    Narration.of(entry.what())
                            .map(Narration::text)
                            .map(it -> RunBanner.capitalise(it, result))
                            .orElse("–"));
        });
        html.appendRaw("\n");
    }
}
