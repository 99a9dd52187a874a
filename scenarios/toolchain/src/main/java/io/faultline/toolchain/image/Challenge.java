package io.faultline.toolchain.image;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A challenge of a `WWW-Authenticate` header (RFC 9110, section 11.6.1).
///
/// @param scheme in lower case
/// @param parameters by their names in lower case
record Challenge(String scheme, Map<String, String> parameters) {

    static List<Challenge> parse(String header) {
        var challenges = new ArrayList<Challenge>();
        for (var element : splitElements(header)) {
            int equals = element.indexOf('=');
            var words =
                    (equals < 0 ? element : element.substring(0, equals))
                            .strip()
                            .toLowerCase(Locale.ROOT)
                            .split("\\s+");
            if (equals < 0 || words.length > 1) {
                challenges.add(new Challenge(words[0], new HashMap<>()));
            }
            if (equals >= 0 && !challenges.isEmpty()) {
                challenges
                        .getLast()
                        .parameters
                        .put(words[words.length - 1], element.substring(equals + 1).strip());
            }
        }
        return challenges;
    }

    /// Splits at the commas outside quotes, and removes the quoting.
    private static List<String> splitElements(String header) {
        var elements = new ArrayList<>(List.of(new StringBuilder()));
        boolean isQuoted = false;
        boolean isEscaped = false;
        for (char next : header.toCharArray()) {
            if (isEscaped) {
                elements.getLast().append(next);
                isEscaped = false;
            } else if (next == '\\' && isQuoted) {
                isEscaped = true;
            } else if (next == '"') {
                isQuoted = !isQuoted;
            } else if (next == ',' && !isQuoted) {
                elements.add(new StringBuilder());
            } else {
                elements.getLast().append(next);
            }
        }
        return elements.stream().map(StringBuilder::toString).filter(it -> !it.isBlank()).toList();
    }
}
