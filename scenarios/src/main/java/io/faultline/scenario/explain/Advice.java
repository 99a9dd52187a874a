package io.faultline.scenario.explain;

import io.faultline.report.Result;
import io.faultline.report.html.Html;
import io.faultline.report.json.JsonObject;
import io.faultline.report.mechanism.Mechanism;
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

    /// @param replay the command that reproduces the failure
    void write(String replay, Html html) {
        if (!mechanism.isEmpty()) {
            html.appendRaw("<h2>Why</h2>\n<div class=\"card\">");
            mechanism.forEach(it -> html.appendElement("p", it));
            html.appendRaw("</div>\n");
        }
        if (remedies.isEmpty()) {
            return;
        }
        var wording = new RemedyWording(remedies.get(), replay);
        html.appendRaw("<h2>What stops it</h2>\n");
        for (var proposal : remedies.get().proposals()) {
            html.write("<div class=\"card\"><h3>%s</h3>", wording.change(proposal));
            wording.meanings(proposal)
                    .forEach(it -> html.appendElement("p", Html.withFullStop(Html.capitalise(it))));
            html.write(
                    "<p>%s Price: %s</p><div class=\"command\"><code>%s</code></div></div>\n",
                    Html.withFullStop(Html.capitalise(wording.effect(proposal))),
                    Html.withFullStop(wording.price(proposal)),
                    wording.command(proposal));
        }
        wording.remarks()
                .forEach(it -> html.appendElement("p", Html.withFullStop(Html.capitalise(it))));
    }
}
