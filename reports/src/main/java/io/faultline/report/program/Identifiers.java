package io.faultline.report.program;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Extracts identifiers from log messages, so that lines of different hosts can be correlated. An
/// identifier is a word with both digits and letters, such as `0x100000093` or `order-15`.
final class Identifiers {

    private static final String IDENTIFIER_REGEX =
            "(?<=[\\s=])(?=[\\w-]*\\d)(?=[\\w-]*[A-Za-z])[\\w-]{5,}";
    private static final Pattern IDENTIFIER = Pattern.compile(IDENTIFIER_REGEX);
    private static final Pattern TRAILING_IDENTIFIER =
            Pattern.compile(IDENTIFIER_REGEX + "(?=\\.?$)");

    private static final Pattern HEXADECIMAL = Pattern.compile("0x\\p{XDigit}+");

    private Identifiers() {}

    /// The identifier with which a message ends.
    static Optional<String> trailingIdentifier(String message) {
        return TRAILING_IDENTIFIER.matcher(message).results().map(MatchResult::group).findFirst();
    }

    /// The identifiers of a message that look like an example: they begin alike, and have about the
    /// same length.
    static List<String> similarTo(String example, String message) {
        return IDENTIFIER
                .matcher(message)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.startsWith(firstTwoCharacters(example)))
                .filter(word -> Math.abs(word.length() - example.length()) <= 1)
                .toList();
    }

    /// The value of an identifier such as `0x4000e`.
    static Optional<BigInteger> numericValue(String identifier) {
        return Optional.of(identifier)
                .filter(HEXADECIMAL.asMatchPredicate())
                .map(it -> new BigInteger(it.substring(2), 16));
    }

    static String firstTwoCharacters(String identifier) {
        return identifier.substring(0, 2);
    }
}
