package io.faultline.scenario.format;

import java.util.Optional;
import java.util.regex.Pattern;

/// Finds invisible or space-like Unicode characters, such as the no-break space, where a YAML file
/// needs a real space. They come from text pasted from web pages or word processors, and would
/// otherwise cause confusing errors.
///
/// @param lines the lines of the file
record InvisibleCharacters(String file, String[] lines) {

    private static final String CHARACTER_CLASS =
            "[\\u00A0\\u00AD\\u1680\\u2000-\\u200D\\u202F\\u205F\\u2060\\u3000\\uFEFF]";

    private static final Pattern ANYWHERE = Pattern.compile(CHARACTER_CLASS);
    private static final Pattern LEADING_OR_TRAILING =
            Pattern.compile("^" + CHARACTER_CLASS + "+|" + CHARACTER_CLASS + "+$");

    /// Matches where YAML needs a space: before a key or an item, and after a colon or dash.
    private static final Pattern WHERE_SPACE_REQUIRED =
            Pattern.compile(
                    "^[\\s-]*("
                            + CHARACTER_CLASS
                            + ")|(?:^[\\s-]*|[{,]\\s*)[a-z][\\w.-]*:("
                            + CHARACTER_CLASS
                            + ")");

    static boolean occursIn(String text) {
        return ANYWHERE.matcher(text).find();
    }

    /// Removes these characters from both ends of a text.
    static String stripInvisible(String text) {
        return LEADING_OR_TRAILING.matcher(text).replaceAll("");
    }

    /// The first such character in a position where YAML needs a space.
    Optional<Place> first() {
        for (int line = 1; line <= lines.length; line++) {
            var found = findInLine(line);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// The character that turned a key into part of a value, or into a key of another mapping.
    ///
    /// @param place the position of an unquoted scalar
    Optional<Place> findAt(Place place, String text) {
        return findInLine(place.line())
                .filter(blank -> blank.column() >= place.column())
                .filter(blank -> blank.column() <= place.column() + text.length())
                .filter(blank ->
                        blank.column() > place.column()
                                || lines[place.line() - 1].indexOf(':', blank.column()) >= 0);
    }

    private Optional<Place> findInLine(int line) {
        var found = WHERE_SPACE_REQUIRED.matcher(lines[line - 1]);
        if (!found.find()) {
            return Optional.empty();
        }
        int at = found.start(found.group(1) == null ? 2 : 1);
        return Optional.of(new Place(file, line, at + 1, lines[line - 1], ""));
    }

    static String describeCharacterAt(Place place) {
        char blank = place.source().charAt(place.column() - 1);
        boolean isSeen = Character.isSpaceChar(blank);
        return "found U+%04X, %s"
                .formatted(
                        (int) blank,
                        isSeen
                                ? "which looks like a space but is not; replace it with a space"
                                : "which is invisible; delete it, and make sure that a space"
                                        + " remains");
    }
}
