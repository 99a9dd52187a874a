package io.faultline.report.program;

import io.faultline.report.text.Printable;

import java.nio.charset.StandardCharsets;
import java.util.Collection;

/// Truncates program output, whose lines may be megabytes long, to short excerpts for reports.
public final class Excerpts {

    /// The number of characters of a line that are shown.
    static final int MAX_LINE_LENGTH = 320;

    private static final int MAX_SENTENCE_LENGTH = 1_000;
    private static final int MAX_LISTED_NAMES = 6;

    private Excerpts() {}

    /// Shortens a finding, which may quote the message of an exception.
    public static String truncateSentence(String text) {
        return Printable.truncate(text, MAX_SENTENCE_LENGTH);
    }

    /// At most `length` characters, including any ellipsis. Ends the text after a word, if that
    /// keeps half of what fits.
    public static String truncateAtWord(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int word = text.lastIndexOf(' ', length - 2);
        return word >= length / 2
                ? text.substring(0, word) + " …"
                : Printable.truncate(text, length - 1);
    }

    static String truncateLine(String text) {
        return excerptAround(text, 0);
    }

    /// A printable excerpt that includes the character at `position`.
    static String excerptAround(String text, int position) {
        if (text.length() <= MAX_LINE_LENGTH) {
            return Printable.sanitize(text);
        }
        int length = position < MAX_LINE_LENGTH / 2 ? MAX_LINE_LENGTH : MAX_LINE_LENGTH / 2;
        int from =
                position < MAX_LINE_LENGTH / 2
                        ? 0
                        : codePointBoundary(text, position - MAX_LINE_LENGTH / 8);
        int to = codePointBoundary(text, Math.min(text.length(), from + length));
        return (from > 0 ? "…" : "")
                + Printable.sanitize(text.substring(from, to))
                + (to < text.length() ? "…" : "");
    }

    private static int codePointBoundary(String text, int index) {
        boolean splitsPair = index < text.length() && Character.isLowSurrogate(text.charAt(index));
        return splitsPair ? index - 1 : index;
    }

    /// For example `a, b, c and 4 more`.
    static String abbreviatedList(Collection<String> names) {
        var named = String.join(", ", names.stream().limit(MAX_LISTED_NAMES).toList());
        return names.size() <= MAX_LISTED_NAMES
                ? named
                : named + " and " + (names.size() - MAX_LISTED_NAMES) + " more";
    }

    /// The size of text or markup in UTF-8.
    public static int utf8Length(Object text) {
        return text.toString().getBytes(StandardCharsets.UTF_8).length;
    }
}
