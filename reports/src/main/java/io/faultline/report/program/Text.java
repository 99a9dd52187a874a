package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;

import java.nio.charset.StandardCharsets;
import java.util.Collection;

/// Formats times, and shortens program output, which may be megabytes per line.
final class Text {

    /// The number of characters of a line that are shown.
    static final int LINE = 320;

    private static final int NAMED = 6;

    private Text() {}

    /// An instant, to the millisecond.
    static String time(SimTime time) {
        return Quantity.inMilliseconds(time.toString());
    }

    static String between(SimTime from, SimTime to) {
        return Quantity.time(to.nanos() - from.nanos());
    }

    static String line(String text) {
        return around(text, 0);
    }

    /// A printable excerpt that includes the character at `position`.
    static String around(String text, int position) {
        if (text.length() <= LINE) {
            return Printable.of(text);
        }
        int from = position < LINE * 3 / 4 ? 0 : boundary(text, position - LINE / 4);
        int to = boundary(text, Math.min(text.length(), from + LINE));
        return (from > 0 ? "…" : "")
                + Printable.of(text.substring(from, to))
                + (to < text.length() ? "…" : "");
    }

    private static int boundary(String text, int index) {
        boolean splitsPair = index < text.length() && Character.isLowSurrogate(text.charAt(index));
        return splitsPair ? index - 1 : index;
    }

    /// For example `a, b, c and 4 more`.
    static String list(Collection<String> names) {
        var named = String.join(", ", names.stream().limit(NAMED).toList());
        return names.size() <= NAMED ? named : named + " and " + (names.size() - NAMED) + " more";
    }

    static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
