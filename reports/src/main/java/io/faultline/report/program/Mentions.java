package io.faultline.report.program;

import java.util.List;
import java.util.Optional;

/// Searches log lines for the values involved in a violation. It matches whole words only, so that
/// `order-1` does not match `order-15`.
///
/// @param objectName the register or collection that holds the values
record Mentions(List<String> values, String objectName) {

    static final Mentions NONE = new Mentions(List.of(), "");

    /// Shorter values, such as `3`, occur by coincidence.
    private static final int MIN_DISTINCTIVE_LENGTH = 5;

    /// The first of the values that a line contains. A short value counts only if the line also
    /// names the object.
    Optional<String> firstValueIn(String line) {
        for (var value : values) {
            if (isDistinctive(value)
                    ? indexOfWord(line, value, 0) >= 0
                    : valueFollowsObjectName(line, value)) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }

    static boolean isDistinctive(String value) {
        return value.length() >= MIN_DISTINCTIVE_LENGTH;
    }

    private boolean valueFollowsObjectName(String line, String value) {
        int at = indexOfWord(line, objectName, 0);
        return at >= 0 && indexOfWord(line, value, at + objectName.length()) >= 0;
    }

    /// The first occurrence of a whole word, or -1.
    static int indexOfWord(String line, String word, int from) {
        if (word.isEmpty()) {
            return -1;
        }
        int at = line.indexOf(word, from);
        while (at >= 0
                && (wordContinuesAt(line, at - 1, -1)
                        || wordContinuesAt(line, at + word.length(), 1))) {
            at = line.indexOf(word, at + 1);
        }
        return at;
    }

    /// Whether a word continues at an index. A dash or dot joins digits, as in `order-1-2` or
    /// `3.5`.
    private static boolean wordContinuesAt(String line, int index, int direction) {
        if (index < 0 || index >= line.length()) {
            return false;
        }
        char c = line.charAt(index);
        int next = index + direction;
        return Character.isLetterOrDigit(c)
                || (c == '-' || c == '.')
                        && next >= 0
                        && next < line.length()
                        && Character.isDigit(line.charAt(next));
    }
}
