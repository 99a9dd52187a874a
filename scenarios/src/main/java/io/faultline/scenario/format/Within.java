package io.faultline.scenario.format;

import java.time.Duration;
import java.util.Optional;

/// How long something may take; written `30s`, or `auto` for a limit worked out from the settings.
///
/// @param limit the limit, unless it is to be worked out
public record Within(Optional<Duration> limit) {
    public static final Within AUTO = new Within(Optional.empty());

    static final Syntax<Within> SYNTAX =
            new Syntax<>(
                    Within.class,
                    "a duration or auto",
                    "auto|" + Durations.PATTERN,
                    "auto",
                    Within::parse,
                    within -> within.limit().map(Durations::print).orElse("auto"));

    public static Within of(Duration limit) {
        return new Within(Optional.of(limit));
    }

    @Override
    public String toString() {
        return SYNTAX.printed(this);
    }

    private static Within parse(String text) {
        if (text.equals("auto")) {
            return AUTO;
        }
        if (text.regionMatches(true, 0, "auto", 0, 4)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a duration — did you mean 'auto'?");
        }
        return of(Durations.parse(text));
    }
}
