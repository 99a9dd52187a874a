package io.faultline.report.text;

import java.util.regex.Pattern;

/// Prepares untrusted text, such as program output, for display: strips ANSI colours, escapes
/// control characters and limits the length.
public final class Printable {

    /// Select Graphic Rendition (ECMA-48, 8.3.117): the colours of a log line.
    private static final Pattern ANSI_COLOUR_SEQUENCE = Pattern.compile("\u001b\\[[0-9;:]*m");

    private Printable() {}

    /// The text on one line, without colours, and with every other control character but the tab
    /// written as a Java escape.
    public static String sanitize(String text) {
        if (isPrintable(text)) {
            return text;
        }
        var shown = new StringBuilder();
        for (char c :
                ANSI_COLOUR_SEQUENCE.matcher(text).replaceAll("").stripTrailing().toCharArray()) {
            switch (c) {
                case '\n' -> shown.append("\\n");
                case '\r' -> shown.append("\\r");
                default -> shown.append(isControl(c) ? "\\u%04x".formatted((int) c) : c);
            }
        }
        return shown.toString();
    }

    /// At most `length` characters of a text, and an ellipsis if there are more. It never splits a
    /// surrogate pair.
    public static String truncate(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(length + 1, -1)) + "…";
    }

    private static boolean isPrintable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isControl(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isControl(char c) {
        return c != '\t' && Character.isISOControl(c);
    }
}
