package io.faultline.report.page;

import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.report.Result;
import io.faultline.report.html.Html;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Narration;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The list of a model's events, which the timeline's script replaces.
final class EventSection {

    private static final int MAX_EVENTS = 600;

    private EventSection() {}

    static void write(Result result, Html html) {
        html.section("timeline", "Events");
        int head = MAX_EVENTS * 3 / 4;
        var first = new ArrayList<Trace.Entry>();
        var last = new ArrayDeque<Trace.Entry>();
        int all = 0;
        for (var entry : Narration.narratableEntries(result.reading())) {
            if (Narration.of(entry.what()).isPresent()) {
                all++;
                if (first.size() < head) {
                    first.add(entry);
                } else {
                    last.add(entry);
                    if (last.size() > MAX_EVENTS - head) {
                        last.remove();
                    }
                }
            }
        }
        int left = all - first.size() - last.size();
        // Without its script the page has no filter.
        html.appendRaw(
                "<div class=\"filter\"><input id=\"filter\" type=\"search\" hidden placeholder=\"");
        html.appendRaw("Filter, for example P3 or recovery\" aria-label=\"Filter events\">");
        html.write(
                "<span id=\"shown\" role=\"status\">%s%s</span></div>\n",
                Quantity.count(all, "event"), left == 0 ? "" : ", " + MAX_EVENTS + " shown");
        var rows = Html.fragment();
        first.forEach(entry -> row(entry, result, rows));
        if (left > 0) {
            rows.write(
                    "<tr class=\"cut\"><td colspan=\"4\">… %s %s omitted; see events.ndjson"
                            + " …</td></tr>\n",
                    Quantity.count(left, "event"), left == 1 ? "is" : "are");
        }
        last.forEach(entry -> row(entry, result, rows));
        var table =
                html.startTable("events", List.of(rows.toString()))
                        .limitHeight("events")
                        .numberColumns("Time");
        table.textColumns("Topic", "Event", "Actor").writeBody("\n", html::appendRaw);
        html.appendRaw("\n<div id=\"leftout\"></div>\n");
        html.appendRaw("<p class=\"note\">Successful messages, operations and rounds are omitted");
        html.appendRaw(" here; <code>events.ndjson</code> contains every observation.</p>\n");
    }

    private static void row(Trace.Entry entry, Result result, Html html) {
        var said = Narration.of(entry.what()).orElseThrow();
        var topic = Kind.name(said.topic());
        html.write(
                "<tr><td class=\"number\">%s</td><td><span class=\"topic"
                        + " t-%s\">%s</span></td><td>%s</td><td class=\"actor\">%s</td></tr>\n",
                RunBanner.times(result).format(entry.time()),
                topic,
                topic,
                RunBanner.capitalise(said.text(), result),
                entry.actor());
    }
}
