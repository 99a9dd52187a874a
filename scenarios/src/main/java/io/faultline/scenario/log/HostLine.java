package io.faultline.scenario.log;

import io.faultline.kernel.SimTime;

/// A line of the merged log.
///
/// @param host empty for a fault
/// @param start which start of the host's program it belongs to, from 1; 0 before the first
/// @param text without colours or control characters
public record HostLine(SimTime time, String host, int start, Origin origin, String text) {

    private static final long SECOND = 1_000_000_000;
    private static final int SECONDS_WIDTH = 4;
    private static final int HOST_WIDTH = 10;

    /// Where a line comes from.
    public enum Origin {
        STDOUT("stdout"),
        STDERR("stderr"),
        /// Faultline's own line about a fault, or a change of a host's state.
        EVENT("event ");

        private final String column;

        Origin(String column) {
            this.column = column;
        }
    }

    /// A time with all its digits, so that it selects this line as `--from` or `--to`.
    static String stamp(SimTime time) {
        var seconds = Long.toString(time.nanos() / SECOND);
        var fraction = Long.toString(SECOND + time.nanos() % SECOND).substring(1);
        return padding(seconds, SECONDS_WIDTH) + seconds + "." + fraction + "s";
    }

    private static String padding(String text, int width) {
        return " ".repeat(Math.max(0, width - text.length()));
    }

    @Override
    public String toString() {
        var name = host.isEmpty() ? "-" : host;
        return stamp(time)
                + " "
                + name
                + padding(name, HOST_WIDTH)
                + " "
                + origin.column
                + " "
                + text;
    }
}
