package io.faultline.scenario.watch;

import io.faultline.report.html.Html;
import io.faultline.report.json.JsonObject;
import io.faultline.scenario.format.Problem;

import java.nio.charset.StandardCharsets;
import java.util.List;

/// The page that stays open while a scenario is watched: how it stands, above the page of the last
/// run.
///
/// @param status how it stands
record WatchPage(Status status) {

    /// The page itself. Without its script it loads itself again.
    String html() {
        return Html.served("watch", status.headline() + " – Faultline", this::fill);
    }

    private void fill(Html html) {
        html.raw("<header id=\"now\" class=\"" + status.tone() + "\" data-change=\"");
        html.raw(status.change() + "\" data-runs=\"" + status.runs() + "\">\n");
        html.write("<h1 id=\"headline\" role=\"status\">%s</h1>", status.headline());
        html.raw("\n<p id=\"details\">");
        html.text(status.details());
        html.raw("</p>\n<div id=\"problems\">");
        html.raw(problems(status.problems()));
        html.raw("</div>\n</header>\n<iframe id=\"run\" title=\"The last run\" src=\"run\"");
        html.raw(status.runs() == 0 ? " hidden" : "");
        html.raw("></iframe>\n");
    }

    /// Each with its place, the line that it is in, and a mark below the very place.
    private static String problems(List<Problem> problems) {
        var html = Html.part();
        for (var problem : problems) {
            var lines = problem.withExcerpt().split("\n", 2);
            html.raw("<pre>");
            html.element("b", lines[0]);
            if (lines.length > 1) {
                html.text("\n" + lines[1]);
            }
            html.raw("</pre>\n");
        }
        return html.toString();
    }

    /// What changes on the page, for its script.
    byte[] json() {
        return new JsonObject()
                .with("change", status.change())
                .with("runs", status.runs())
                .with("tone", status.tone())
                .with("headline", status.headline())
                .with("details", status.details())
                .with("problems", problems(status.problems()))
                .line()
                .getBytes(StandardCharsets.UTF_8);
    }
}
