package io.faultline.report.program;

import io.faultline.report.html.Html;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.text.Quantity;

import java.util.List;
import java.util.function.IntPredicate;

/// Renders the [Evidence] for failed checks (operations, log lines, faults and thread dumps) as
/// collapsible HTML cards of bounded size. It needs the style sheet `program.css`.
public final class EvidenceHtml {

    /// The bytes for all thread dumps together.
    private static final int MAX_DUMP_BYTES = 1_000_000;

    /// The bytes for one list of lines.
    private static final int MAX_LIST_BYTES = 30_000;

    private final List<String> highlightedValues;
    private final IntPredicate isInLog;
    private final Html html;

    private EvidenceHtml(List<String> highlightedValues, IntPredicate isInLog, Html html) {
        this.highlightedValues = highlightedValues;
        this.isInLog = isInLog;
        this.html = html;
    }

    /// Writes the first in full, and the others collapsed.
    public static void write(List<Evidence> all, Html html) {
        write(all, _ -> false, html);
    }

    /// @param isInLog whether the document's log has a line for a trace index, to link to
    static void write(List<Evidence> all, IntPredicate isInLog, Html html) {
        int dumps = (int) all.stream().filter(it -> it.dump().isPresent()).count();
        for (int i = 0; i < all.size(); i++) {
            var evidence = all.get(i);
            html.write(
                    "<details class=\"card evidence\"%s><summary><code>%s</code> at %s</summary>\n",
                    i == 0 ? " open" : "",
                    evidence.check(),
                    Timestamps.formatInstant(evidence.time()));
            new EvidenceHtml(evidence.wordsToHighlight(), isInLog, html).write(evidence, i == 0);
            evidence.dump()
                    .ifPresent(dump -> HostStacksHtml.write(dump, MAX_DUMP_BYTES / dumps, html));
            html.appendRaw("</details>\n");
        }
    }

    /// Writes a titled list of lines.
    static void writeSection(String title, Lines lines, Html html) {
        new EvidenceHtml(List.of(), _ -> false, html).writeSection(title, lines);
    }

    private void write(Evidence evidence, boolean isFirst) {
        // The banner has the finding of the first check.
        if (evidence.witness().isPresent()) {
            writeLines("quote", List.of(evidence.witness().get()));
        } else if (!isFirst) {
            html.appendElement("p", evidence.finding() + ".");
        }
        evidence.causesSection().ifPresent(it -> writeSection(it.title(), it.content()));
        evidence.suspectsSection().ifPresent(it -> writeSection(it.title(), it.content()));
        if (!evidence.operations().isEmpty()) {
            html.appendRaw("<h3>Operations <small>bars show order, not duration</small></h3>\n");
            new OperationDiagram(evidence).write(html);
        }
        evidence.nonEmptySections()
                .forEach(section -> writeSection(section.title(), section.content()));
        if (evidence.faults().lines().isEmpty()) {
            html.appendRaw("<p class=\"note\">No fault took effect before the failure.</p>\n");
        }
    }

    private void writeSection(String title, Lines content) {
        html.appendElement("h3", title);
        int omitted = content.omitted() + writeLines("plain", content.lines());
        if (omitted > 0) {
            html.write("<p class=\"note\">… and %s more.</p>\n", Quantity.count(omitted));
        }
    }

    /// @return the number of lines that did not fit
    private int writeLines(String style, List<Line> lines) {
        html.write("<div class=\"lines %s\">\n", style);
        int left = MAX_LIST_BYTES;
        int omitted = 0;
        for (var line : lines) {
            var text = Html.fragment();
            writeHighlighted(line.text(), highlightedValues, text);
            if (Excerpts.utf8Length(text) > left) {
                omitted++;
                continue;
            }
            left -= Excerpts.utf8Length(text);
            html.appendRaw("<div><time>");
            if (isInLog.test(line.entry())) {
                html.write(
                        "<a href=\"#l%s\">%s</a>",
                        line.entry(), Timestamps.formatInstant(line.time()));
            } else {
                html.appendText(Timestamps.formatInstant(line.time()));
            }
            html.write("</time><b>%s</b>", line.host());
            html.appendRaw("<span>" + text + "</span></div>\n");
        }
        html.appendRaw("</div>\n");
        return omitted;
    }

    /// Writes text in which the values are marked.
    static void writeHighlighted(String text, List<String> values, Html html) {
        int from = 0;
        while (true) {
            int first = text.length();
            var found = "";
            for (var value : values) {
                int at = Mentions.indexOfWord(text, value, from);
                if (at >= 0 && at < first) {
                    first = at;
                    found = value;
                }
            }
            html.appendText(text.substring(from, first));
            if (found.isEmpty()) {
                return;
            }
            html.appendElement("mark", found);
            from = first + found.length();
        }
    }
}
