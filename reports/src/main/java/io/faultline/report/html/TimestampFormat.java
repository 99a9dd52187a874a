package io.faultline.report.html;

import io.faultline.kernel.SimTime;
import io.faultline.report.text.Quantity;

import java.util.Locale;
import java.util.regex.Pattern;

/// Formats simulated timestamps in a run's HTML report: in seconds, as in all other results, or as
/// clock time (`1:00:10.000` for `3610.000s`) if the run lasts an hour or more. `timeline/data.js`
/// does the same.
///
/// @param usesClockTime whether timestamps are formatted as clock time
public record TimestampFormat(boolean usesClockTime) {

    private static final long NANOS_PER_HOUR = Quantity.nanosPer("h");
    private static final Pattern TIMESTAMP_PATTERN =
            Pattern.compile("(?i)\\b(at|from|to|until|since) (\\d+)(\\.\\d+)s\\b");

    /// The format for a run that ends at the given time.
    public static TimestampFormat forRunEndingAt(SimTime end) {
        return new TimestampFormat(end.nanos() >= NANOS_PER_HOUR);
    }

    /// Formats one timestamp.
    public String format(SimTime time) {
        return in("at " + time).substring(3);
    }

    /// Reformats the timestamps in a sentence, with no time finer than a millisecond.
    public String in(String sentence) {
        var text = Quantity.inMilliseconds(sentence);
        return usesClockTime
                ? TIMESTAMP_PATTERN
                        .matcher(text)
                        .replaceAll(
                                it -> it.group(1) + " " + toClockTime(it.group(2)) + it.group(3))
                : text;
    }

    private static String toClockTime(String seconds) {
        long all = Long.parseLong(seconds);
        return String.format(Locale.ROOT, "%d:%02d:%02d", all / 3600, all / 60 % 60, all % 60);
    }
}
