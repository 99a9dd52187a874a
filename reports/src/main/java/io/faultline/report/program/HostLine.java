package io.faultline.report.program;

import io.faultline.kernel.SimTime;

/// One line of a run's merged log, which interleaves the output of all simulated hosts with fault
/// and lifecycle events in order of virtual time.
///
/// @param host the host name; empty for a line about a fault
/// @param start how often the host's program has been started so far; 0 before the first start
/// @param text the text, without colour codes or control characters
public record HostLine(SimTime time, String host, int start, Origin origin, String text) {

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int SECONDS_WIDTH = 4;
    private static final int HOST_WIDTH = 10;

    /// Where a line comes from.
    public enum Origin {
        STDOUT("stdout"),
        STDERR("stderr"),
        /// Faultline's own line about a fault, or a change of a host's state.
        EVENT("event ");

        private final String columnText;

        Origin(String columnText) {
            this.columnText = columnText;
        }
    }

    /// Formats a time with nanosecond precision, so that passing it to `--from` or `--to` selects
    /// exactly this line.
    public static String formatTimestamp(SimTime time) {
        var seconds = Long.toString(time.nanos() / NANOS_PER_SECOND);
        var fraction =
                Long.toString(NANOS_PER_SECOND + time.nanos() % NANOS_PER_SECOND).substring(1);
        return padding(seconds, SECONDS_WIDTH) + seconds + "." + fraction + "s";
    }

    private static String padding(String text, int width) {
        return " ".repeat(Math.max(0, width - text.length()));
    }

    @Override
    public String toString() {
        var name = host.isEmpty() ? "-" : host;
        return formatTimestamp(time)
                + " "
                + name
                + padding(name, HOST_WIDTH)
                + " "
                + origin.columnText
                + " "
                + text;
    }
}
