package io.faultline.scenario.tune;

import io.faultline.report.html.Html;
import io.faultline.report.page.CampaignHtml;

import java.util.LinkedHashMap;

/// The figures and the table of a [TimeoutAnswer] in `tune.html`, as the terminal has them.
record TimeoutPage(TimeoutWording wording) {

    void write(Html html) {
        var facts = new LinkedHashMap<String, String>();
        wording.facts()
                .forEach((label, sentence) ->
                        facts.put(Html.capitalise(label), Html.capitalise(sentence) + "."));
        CampaignHtml.writeFacts(facts, html);
        html.section("Other values");
        html.appendRaw("<div class=\"card\">");
        var rows = wording.table();
        var head = rows.getFirst();
        html.matrix(rows.subList(1, rows.size()))
                .cornerCell()
                .matrixColumns(head.subList(1, head.size()))
                .writeRows(row -> {
                    html.appendRowHeading(row.getFirst());
                    row.stream().skip(1).forEach(it -> html.appendCell("gap", it));
                });
        html.appendRaw("</div>\n");
    }
}
