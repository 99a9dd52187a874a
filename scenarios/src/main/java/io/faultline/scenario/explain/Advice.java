package io.faultline.scenario.explain;

import io.faultline.model.Kind;
import io.faultline.report.Result;
import io.faultline.report.html.Html;
import io.faultline.report.json.JsonObject;
import io.faultline.report.mechanism.Mechanism;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.remedy.Remedies;
import io.faultline.scenario.remedy.RemedyWording;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The part that every explanation begins with: why the failure came about, and what stops it.
///
/// @param mechanism its lines; empty if it is not known
/// @param remedies empty if none were sought
public record Advice(List<String> mechanism, Optional<Remedies> remedies) {

    public static final Advice NONE = new Advice(List.of(), Optional.empty());

    public static Advice of(Result result, Optional<Remedies> remedies) {
        return new Advice(result.mechanism().map(Mechanism::lines).orElse(List.of()), remedies);
    }

    List<String> mechanismLines() {
        var lines = new ArrayList<String>();
        if (!mechanism.isEmpty()) {
            lines.addAll(List.of("", "Why"));
            mechanism.forEach(it -> lines.add("  " + it));
        }
        return lines;
    }

    /// @param replay the command that reproduces the failure
    List<String> remedyLines(String replay) {
        if (remedies.isEmpty()) {
            return List.of();
        }
        var wording = new RemedyWording(remedies.get(), replay);
        var lines = new ArrayList<>(List.of("", "What stops it"));
        int number = 0;
        for (var proposal : remedies.get().proposals()) {
            lines.add("  " + ++number + ". " + wording.change(proposal));
            wording.meanings(proposal).forEach(it -> lines.add("     (" + it + ")"));
            lines.add("     " + wording.effect(proposal));
            lines.add("     price: " + wording.price(proposal));
            lines.add("     try: " + wording.command(proposal));
        }
        wording.remarks().forEach(it -> lines.add("  " + it));
        return lines;
    }

    JsonObject addTo(JsonObject json) {
        return json.withUnlessEmpty("mechanism", mechanism).with("remedies", remedies);
    }

    /// Writes the first screen of an explanation: what failed, why, what to change, and how to see
    /// it again.
    ///
    /// @param replay the command that reproduces the failure
    void write(Banner banner, String replay, Html html) {
        banner.write(mechanism, html);
        if (remedies.isPresent()) {
            var wording = new RemedyWording(remedies.get(), replay);
            html.section("What stops it");
            for (var proposal : remedies.get().proposals()) {
                html.write("<div class=\"card\"><h3>%s</h3><p>", wording.change(proposal));
                wording.meanings(proposal)
                        .forEach(it -> html.write("%s ", Html.withFullStop(Html.capitalise(it))));
                html.write(
                        "%s Price: %s</p>",
                        Html.withFullStop(Html.capitalise(wording.effect(proposal))),
                        Html.withFullStop(wording.price(proposal)));
                html.writeCommand("Try", wording.command(proposal));
                html.appendRaw("</div>\n");
            }
            wording.remarks()
                    .forEach(it ->
                            html.write(
                                    "<p class=\"note\">%s</p>",
                                    Html.withFullStop(Html.capitalise(it))));
        }
        html.writeCommand("Reproduce", replay);
    }

    /// @param check the name of the check that is explained
    static Banner banner(String scenario, long seed, String check, Answer verdict, String finding) {
        return new Banner(
                Kind.name(verdict == Answer.INCONCLUSIVE ? verdict : Answer.VIOLATED),
                '?',
                "explanation",
                "Why",
                ExplainReport.firstLine(scenario, seed, check, verdict),
                Html.withFullStop(Quantity.inMilliseconds(finding)));
    }
}
