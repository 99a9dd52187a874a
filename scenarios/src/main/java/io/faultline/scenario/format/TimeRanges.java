package io.faultline.scenario.format;

/// From one time to another: `10s..18s`.
final class TimeRanges {
    private TimeRanges() {}

    static final Syntax<Span> SYNTAX =
            new Syntax<>(
                    Span.class,
                    "a time range",
                    Durations.PATTERN + "\\.\\." + Durations.PATTERN,
                    "10s..18s",
                    TimeRanges::parse,
                    span -> Durations.print(span.from()) + ".." + Durations.print(span.to()));

    private static Span parse(String text) {
        int dots = text.indexOf("..");
        if (dots < 0) {
            throw new IllegalArgumentException(
                    "'%s' is not a time range; write its start and end: 10s..18s".formatted(text));
        }
        var from = Durations.parse(text.substring(0, dots));
        var to = Durations.parse(text.substring(dots + 2));
        if (to.compareTo(from) <= 0) {
            throw new IllegalArgumentException(
                    to.equals(from)
                            ? "'" + text + "' is empty; a time range must end after it starts"
                            : "'%s' runs backwards; a time range must end after it starts — did you mean '%s..%s'?"
                                    .formatted(text, Durations.print(to), Durations.print(from)));
        }
        return new Span(from, to);
    }
}
