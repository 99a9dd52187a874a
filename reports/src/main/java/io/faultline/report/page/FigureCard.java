package io.faultline.report.page;

import io.faultline.model.RecordCopier;
import io.faultline.report.Result;
import io.faultline.report.chart.FailureOverview;
import io.faultline.report.chart.Figure;
import io.faultline.report.html.Html;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// Writes a figure with its caption, its legend and its data.
public final class FigureCard {
    private static final int MAX_CSV_BYTES = 1 << 18;

    private FigureCard() {}

    static void write(Figure figure, Result result, Html html) {
        write(figure, figure.draw(result), result, html);
    }

    /// Left out if nothing failed.
    static void writeOverview(Result result, Html html) {
        var figure = new FailureOverview();
        var drawing = figure.draw(result);
        if (!drawing.isEmpty()) {
            write(figure, drawing, result, html);
        }
    }

    private static void write(Figure figure, Figure.Drawing drawing, Result result, Html html) {
        var caption =
                drawing.lookFor()
                        + result.authority()
                                .map(who -> " Shows the view of " + who + ".")
                                .orElse("");
        write(
                figure.name(),
                figure.title(),
                RecordCopier.in(drawing, "lookFor", caption),
                "%s-%s-%s.csv".formatted(result.scenario(), result.seed(), figure.name()),
                html);
    }

    /// @param file the name under which its data is downloaded
    public static void write(
            String id, String title, Figure.Drawing drawing, String file, Html html) {
        html.write(
                "<figure class=\"card\" id=\"%s\">\n"
                        + "<figcaption><h3>%s</h3><p class=\"look\">%s</p></figcaption>\n",
                id, title, drawing.lookFor());
        if (!drawing.isEmpty()) {
            html.appendRaw(
                    "<div class=\"scroll\">" + drawing.svg() + "</div>\n<ul class=\"legend\">");
            for (var entry : drawing.legend()) {
                html.appendRaw("<li>" + entry.sign());
                html.write("<span>%s</span></li>", entry.meaning());
            }
            var csv = drawing.csv().getBytes(StandardCharsets.UTF_8);
            if (csv.length <= MAX_CSV_BYTES) {
                html.write(
                        "<li><a download=\"%s\" href=\"data:text/csv;charset=utf-8;base64,%s\">Data"
                                + " (CSV)</a></li>",
                        file, Base64.getEncoder().encodeToString(csv));
            }
            html.appendRaw("</ul>\n");
        }
        html.appendRaw("</figure>\n");
    }
}
