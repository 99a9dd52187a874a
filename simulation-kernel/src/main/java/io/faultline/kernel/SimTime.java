package io.faultline.kernel;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// A point in virtual time, counted in nanoseconds from the start of the run.
///
/// Prints in seconds with milliseconds, and with more digits only where they are needed: `34.501s`,
/// `0.000000001s`.
///
/// @param nanos nanoseconds since the start; zero or more
public record SimTime(long nanos) implements Comparable<SimTime> {

    /// Where every run starts.
    public static final SimTime ZERO = new SimTime(0);

    private static final int NANOS_PER_SECOND = 1_000_000_000;
    private static final int LONGEST_TEXT = "-9223372036.854775808s".length();

    public SimTime {
        if (nanos < 0) {
            throw new IllegalArgumentException("virtual time must not be negative; got " + nanos);
        }
    }

    /// The point that lies `span` after the start.
    public static SimTime of(Duration span) {
        return new SimTime(span.toNanos());
    }

    /// The point that lies `span` after this one.
    public SimTime plus(Duration span) {
        return new SimTime(Math.addExact(nanos, span.toNanos()));
    }

    /// How much virtual time passed from `earlier` to this point; negative if it lies later.
    public Duration since(SimTime earlier) {
        return Duration.ofNanos(nanos - earlier.nanos);
    }

    public boolean isBefore(SimTime other) {
        return nanos < other.nanos;
    }

    public boolean isAfter(SimTime other) {
        return nanos > other.nanos;
    }

    @Override
    public int compareTo(SimTime other) {
        return Long.compare(nanos, other.nanos);
    }

    // As a record has them by itself, but without the code that the JVM would make at every start.
    @Override
    public final boolean equals(Object other) {
        return other instanceof SimTime it && nanos == it.nanos;
    }

    @Override
    public final int hashCode() {
        return Long.hashCode(nanos);
    }

    @Override
    public String toString() {
        return format(nanos);
    }

    /// Writes a number of nanoseconds as this class prints it; spans may be negative.
    public static String format(long nanos) {
        long seconds = Math.abs(nanos / NANOS_PER_SECOND);
        int fraction = (int) Math.abs(nanos % NANOS_PER_SECOND);
        var text = new byte[LONGEST_TEXT];
        int at = text.length;
        text[--at] = 's';
        int digits = 9;
        for (; digits > 3 && fraction % 10 == 0; digits--) {
            fraction /= 10;
        }
        for (; digits > 0; digits--) {
            text[--at] = (byte) ('0' + fraction % 10);
            fraction /= 10;
        }
        text[--at] = '.';
        do {
            text[--at] = (byte) ('0' + seconds % 10);
            seconds /= 10;
        } while (seconds > 0);
        if (nanos < 0) {
            text[--at] = '-';
        }
        return new String(text, at, text.length - at, StandardCharsets.ISO_8859_1);
    }
}
