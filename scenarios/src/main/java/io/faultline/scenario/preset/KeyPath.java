package io.faultline.scenario.preset;

import java.util.Locale;

/// The whole path of a setting in a configuration file. Case and punctuation do not count, since
/// systems spell one setting in several ways: `osd heartbeat grace`, `osd_heartbeat_grace`.
///
/// @param letters its letters and digits, in lower case
/// @param mayBeNested whether it also counts below other keys, as in the values of a Helm chart;
///   written `*.` before a path that cannot mean anything else
record KeyPath(String letters, boolean mayBeNested) {
    private static final String NESTED = "*.";

    static KeyPath of(String path) {
        return new KeyPath(letters(path), path.startsWith(NESTED));
    }

    boolean is(String key) {
        return letters(key).equals(letters);
    }

    /// Whether a key is this path below others.
    boolean isNestedIn(String key) {
        if (!letters(key).endsWith(letters)) {
            return false;
        }
        for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
            if (is(key.substring(dot + 1))) {
                return true;
            }
        }
        return false;
    }

    /// Whether it occurs anywhere in a text, other than in a line that is a comment.
    boolean occursIn(String text) {
        return text.lines()
                .filter(line -> !line.stripLeading().startsWith("#"))
                .anyMatch(line -> letters(line).contains(letters));
    }

    /// Whether a key is that of a block which this path leads through.
    boolean isBelow(String key) {
        return letters.startsWith(letters(key));
    }

    private static String letters(String text) {
        var letters = new StringBuilder();
        text.chars().filter(Character::isLetterOrDigit).forEach(c -> letters.append((char) c));
        return letters.toString().toLowerCase(Locale.ROOT);
    }
}
