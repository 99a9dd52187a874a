package io.faultline.report.program;

import io.faultline.report.text.Printable;

import java.nio.charset.StandardCharsets;
import java.util.Collection;

/// Truncates program output, whose lines may be megabytes long, to short excerpts for reports.
public final class Excerpts {

    /// The number of characters of a line that are shown.
    static final int LINE = 320;

    private static final int SENTENCE = 1_000;
    private static final int NAMED = 6;

    private Excerpts() {}

    /// Shortens a finding, which may quote the message of an exception.
    public static String sentence(String text) {
        return text.length() <= SENTENCE ? text : text.substring(0, boundary(text, SENTENCE)) + "…";
    }

    static String line(String text) {
        return around(text, 0);
    }

    /// A printable excerpt that includes the character at `position`.
    static String around(String text, int position) {
        if (text.length() <= LINE) {
            return Printable.of(text);
        }
        int length = position < LINE / 2 ? LINE : LINE / 2;
        int from = position < LINE / 2 ? 0 : boundary(text, position - LINE / 8);
        int to = boundary(text, Math.min(text.length(), from + length));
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

    /// The size of text or markup in UTF-8.
    public static int bytes(Object text) {
        return text.toString().getBytes(StandardCharsets.UTF_8).length;
    }
}
