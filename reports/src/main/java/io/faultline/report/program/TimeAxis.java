package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.html.Html;

import java.util.List;

/// Renders the virtual-time axis of the HTML report's timeline as SVG, with ticks at round
/// intervals. `program.js` redraws it after a zoom.
final class TimeAxis {

    private static final int TARGET_TICK_COUNT = 6;

    private TimeAxis() {}

    /// The smallest of 1, 2, 5, 10, 20, … milliseconds that divides a span into at most `parts`.
    static long tickInterval(long nanos, int parts) {
        for (long decade = 1_000_000; true; decade *= 10) {
            for (int factor : List.of(1, 2, 5)) {
                if (nanos / parts <= decade * factor) {
                    return decade * factor;
                }
            }
        }
    }

    static void write(SimTime end, Html html) {
        html.appendRaw("<div class=\"lane axis\"><span></span><svg width=\"100%\" height=\"18\">");
        long step = tickInterval(end.nanos(), TARGET_TICK_COUNT);
        for (long time = 0; time < end.nanos(); time += step) {
            var x = Lane.formatPercent(Lane.fractionOfRun(new SimTime(time), end));
            html.write(
                    "<line class=\"s-muted\" x1=\"%s\" x2=\"%s\" y1=\"4\" y2=\"18\"/>"
                            + "<text class=\"f-muted\" x=\"%s\" dx=\"3\" y=\"13\">%ss</text>",
                    x, x, x, Timestamps.formatSeconds(time));
        }
        html.appendRaw("</svg></div>\n");
    }
}
