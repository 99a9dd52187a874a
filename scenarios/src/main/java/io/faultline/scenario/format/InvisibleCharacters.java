package io.faultline.scenario.format;

import java.util.Optional;
import java.util.regex.Pattern;

/// Finds invisible or space-like Unicode characters, such as the no-break space, where a YAML file
/// needs a real space. They come from text pasted from web pages or word processors, and would
/// otherwise cause confusing errors.
///
/// @param lines the lines of the file
record InvisibleCharacters(String file, String[] lines) {

    private static final String BLANK =
            "[\\u00A0\\u00AD\\u1680\\u2000-\\u200D\\u202F\\u205F\\u2060\\u3000\\uFEFF]";

    private static final Pattern ANY = Pattern.compile(BLANK);
    private static final Pattern ENDS = Pattern.compile("^" + BLANK + "+|" + BLANK + "+$");

    /// Matches where YAML needs a space: before a key or an item, and after a colon or dash.
    private static final Pattern NEEDED =
            Pattern.compile(
                    "^[\\s-]*(" + BLANK + ")|(?:^[\\s-]*|[{,]\\s*)[a-z][\\w.-]*:(" + BLANK + ")");

    static boolean isIn(String text) {
        return ANY.matcher(text).find();
    }

    /// Removes these characters from both ends of a text.
    static String stripped(String text) {
        return ENDS.matcher(text).replaceAll("");
    }

    /// The first such character in a position where YAML needs a space.
    Optional<Place> first() {
        for (int line = 1; line <= lines.length; line++) {
            var found = in(line);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// The character that turned a key into part of a value, or into a key of another mapping.
    ///
    /// @param place the position of an unquoted scalar
    Optional<Place> at(Place place, String text) {
        return in(place.line())
                .filter(blank -> blank.column() >= place.column())
                .filter(blank -> blank.column() <= place.column() + text.length())
                .filter(blank ->
                        blank.column() > place.column()
                                || lines[place.line() - 1].indexOf(':', blank.column()) >= 0);
    }

    private Optional<Place> in(int line) {
        var found = NEEDED.matcher(lines[line - 1]);
        if (!found.find()) {
            return Optional.empty();
        }
        int at = found.start(found.group(1) == null ? 2 : 1);
        return Optional.of(new Place(file, line, at + 1, lines[line - 1], ""));
    }

    static String message(Place place) {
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
