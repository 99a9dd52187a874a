package io.faultline.scenario.format;

import java.util.Optional;
import java.util.regex.Pattern;

/// Characters that look like a space, or like nothing, and are neither for YAML: those of a web
/// page or a word processor, of which the no-break space is the most common.
///
/// @param lines those of the file
record Blanks(String file, String[] lines) {

    private static final String BLANK =
            "[\\u00A0\\u00AD\\u1680\\u2000-\\u200D\\u202F\\u205F\\u2060\\u3000\\uFEFF]";

    private static final Pattern ANY = Pattern.compile(BLANK);
    private static final Pattern ENDS = Pattern.compile("^" + BLANK + "+|" + BLANK + "+$");

    /// Where YAML needs a space: before a key or an item, and behind its colon or dash.
    private static final Pattern NEEDED =
            Pattern.compile(
                    "^[\\s-]*(" + BLANK + ")|(?:^[\\s-]*|[{,]\\s*)[a-z][\\w.-]*:(" + BLANK + ")");

    static boolean isIn(String text) {
        return ANY.matcher(text).find();
    }

    /// A text without any at its ends.
    static String stripped(String text) {
        return ENDS.matcher(text).replaceAll("");
    }

    /// The first of them that stands where YAML needs a space.
    Optional<Place> first() {
        for (int line = 1; line <= lines.length; line++) {
            var found = in(line);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// The one that made a key part of a value, or a key of another mapping.
    ///
    /// @param place that of a text without quotes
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
