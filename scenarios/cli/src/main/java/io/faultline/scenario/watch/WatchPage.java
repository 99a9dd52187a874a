package io.faultline.scenario.watch;

import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.json.JsonObject;

import java.nio.charset.StandardCharsets;
import java.util.List;

/// Renders the live browser page of watch mode: a header with the current [WatchStatus] and any
/// scenario errors, above a frame with the report of the latest run.
///
/// @param status the status to show
record WatchPage(WatchStatus status) {

    /// The full page. Without JavaScript, it reloads itself periodically.
    String html() {
        return new Page(status.headline()).served("watch").render(this::writeBody);
    }

    private void writeBody(Html html) {
        html.appendRaw("<header id=\"now\" class=\"" + status.tone() + "\" data-change=\"");
        html.appendRaw(status.revision() + "\" data-runs=\"" + status.reportCount() + "\">\n");
        html.write("<h1 id=\"headline\" role=\"status\">%s</h1>", status.headline());
        html.write("\n<p id=\"details\">%s</p>\n<div id=\"problems\">", status.details());
        html.appendRaw(renderNotes(status.notes()));
        html.appendRaw("</div>\n</header>\n<iframe id=\"run\" title=\"The last run\" src=\"run\"");
        html.appendRaw(status.reportCount() == 0 ? " hidden" : "");
        html.appendRaw("></iframe>\n");
    }

    /// Renders each note with its first line in bold.
    private static String renderNotes(List<String> notes) {
        var html = Html.fragment();
        for (var note : notes) {
            var lines = note.split("\n", 2);
            html.write("<pre><b>%s</b>", lines[0]);
            if (lines.length > 1) {
                html.appendText("\n" + lines[1]);
            }
            html.appendRaw("</pre>\n");
        }
        return html.toString();
    }

    /// The status as JSON, with which the page's script updates the header.
    byte[] json() {
        return new JsonObject()
                .with("change", status.revision())
                .with("runs", status.reportCount())
                .with("tone", status.tone())
                .with("headline", status.headline())
                .with("details", status.details())
                .with("problems", renderNotes(status.notes()))
                .toCompactJson()
                .getBytes(StandardCharsets.UTF_8);
    }
}
