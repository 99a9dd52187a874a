package io.faultline.scenario.preset;

import java.util.Locale;

/// The full path of a setting in a configuration file, matched without regard to case and
/// punctuation, because systems spell one setting in several ways: `osd heartbeat grace`,
/// `osd_heartbeat_grace`.
///
/// @param letters the letters and digits of the path, in lower case
/// @param mayBeNested whether the path also matches under other keys, as in the values of a Helm
///   chart; written as `*.` before a path that is unambiguous
record KeyPath(String letters, boolean mayBeNested) {
    private static final String NESTED_PREFIX = "*.";

    static KeyPath of(String path) {
        return new KeyPath(letters(path), path.startsWith(NESTED_PREFIX));
    }

    boolean matches(String key) {
        return letters(key).equals(letters);
    }

    /// Whether a key is this path nested under other keys.
    boolean isNestedIn(String key) {
        if (!letters(key).endsWith(letters)) {
            return false;
        }
        for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
            if (matches(key.substring(dot + 1))) {
                return true;
            }
        }
        return false;
    }

    /// Whether this path occurs anywhere in a text, ignoring comment lines.
    boolean occursIn(String text) {
        return text.lines()
                .filter(line -> !line.stripLeading().startsWith("#"))
                .anyMatch(line -> letters(line).contains(letters));
    }

    /// Whether a key is a prefix of this path, and so may name an enclosing block.
    boolean hasPrefix(String key) {
        return letters.startsWith(letters(key));
    }

    private static String letters(String text) {
        var letters = new StringBuilder();
        text.chars().filter(Character::isLetterOrDigit).forEach(c -> letters.append((char) c));
        return letters.toString().toLowerCase(Locale.ROOT);
    }
}
