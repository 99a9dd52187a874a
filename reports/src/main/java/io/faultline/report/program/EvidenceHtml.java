package io.faultline.report.program;

import io.faultline.report.html.Html;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.text.Quantity;

import java.util.List;
import java.util.function.IntPredicate;

/// Formats [Evidence] as HTML. It needs the style sheet `program.css`.
public final class EvidenceHtml {

    private final Evidence evidence;
    private final IntPredicate isInLog;
    private final Html html;

    private EvidenceHtml(Evidence evidence, IntPredicate isInLog, Html html) {
        this.evidence = evidence;
        this.isInLog = isInLog;
        this.html = html;
    }

    /// Writes the first in full, and the others collapsed.
    public static void write(List<Evidence> all, Html html) {
        write(all, _ -> false, html);
    }

    /// @param isInLog whether the document's log has a line for a trace index, to link to
    static void write(List<Evidence> all, IntPredicate isInLog, Html html) {
        for (int i = 0; i < all.size(); i++) {
            var evidence = all.get(i);
            html.write(
                    "<details class=\"card evidence\"%s><summary><code>%s</code> at %s</summary>\n",
                    i == 0 ? " open" : "", evidence.check(), Timestamps.at(evidence.time()));
            new EvidenceHtml(evidence, isInLog, html).write();
            html.raw("</details>\n");
        }
    }

    private void write() {
        evidence.witness()
                .ifPresentOrElse(
                        line -> lines("quote", List.of(line)),
                        () -> html.element("p", Html.capital(evidence.finding()) + "."));
        if (!evidence.operations().isEmpty()) {
            html.raw("<h3>Operations <small>bars show order, not duration</small></h3>\n");
            new OperationDiagram(evidence).write(html);
        }
        for (var section : evidence.sections()) {
            html.element("h3", section.title());
            lines("plain", section.content().lines());
            if (section.content().omitted() > 0) {
                html.write(
                        "<p class=\"note\">… and %s more.</p>\n",
                        Quantity.count(section.content().omitted()));
            }
        }
        if (evidence.faults().lines().isEmpty()) {
            html.raw("<p class=\"note\">No fault took effect before the failure.</p>\n");
        }
    }

    private void lines(String style, List<Line> lines) {
        html.write("<div class=\"lines %s\">\n", style);
        for (var line : lines) {
            html.raw("<div><time>");
            if (isInLog.test(line.entry())) {
                html.write("<a href=\"#l%s\">%s</a>", line.entry(), Timestamps.at(line.time()));
            } else {
                html.text(Timestamps.at(line.time()));
            }
            html.write("</time><b>%s</b><span>", line.host());
            highlight(line.text(), evidence.values(), html);
            html.raw("</span></div>\n");
        }
        html.raw("</div>\n");
    }

    /// Writes text in which the values are marked.
    static void highlight(String text, List<String> values, Html html) {
        int from = 0;
        while (true) {
            int first = text.length();
            var found = "";
            for (var value : values) {
                int at = Mentions.find(text, value, from);
                if (at >= 0 && at < first) {
                    first = at;
                    found = value;
                }
            }
            html.text(text.substring(from, first));
            if (found.isEmpty()) {
                return;
            }
            html.element("mark", found);
            from = first + found.length();
        }
    }
}
