package io.faultline.report.text;

import java.util.Locale;
import java.util.Set;

/// Reduces a log line to its constant text, so that lines from one logging statement are equal.
///
/// A word that contains a digit is variable: a timestamp, number, address, identifier or numbered
/// thread. So are the names of months and weekdays in dates. Punctuation and padding are dropped.
public final class LogTemplate {

    private static final int MAX_LENGTH = 240;

    private static final Set<String> DATE_WORDS =
            Set.of(
                    "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri Sat Sun AM PM"
                            .split(" "));

    /// A short number after one of these words names an outcome, as in `status 503`.
    private static final Set<String> OUTCOME_WORDS = Set.of("code", "status");

    private static final int MAX_STATUS_CODE_DIGITS = 3;

    /// A hexadecimal number of this length often has no decimal digit.
    private static final int SHORT_HEX_LENGTH = 2;

    private LogTemplate() {}

    public static String of(String line) {
        var template = new StringBuilder();
        var previous = "";
        int start = 0;
        for (int i = 0; i <= line.length() && template.length() < MAX_LENGTH; i++) {
            if (i < line.length() && isWordPart(line.charAt(i))) {
                continue;
            }
            if (i > start) {
                var word = line.substring(start, i);
                if (isConstantWord(word, previous)) {
                    template.append(word, 0, Math.min(word.length(), MAX_LENGTH)).append(' ');
                }
                previous = word;
            }
            start = i + 1;
        }
        return template.toString();
    }

    private static boolean isWordPart(char c) {
        return c == '-' || c == '_' || Character.isLetterOrDigit(c);
    }

    private static boolean isConstantWord(String word, String previous) {
        for (int i = 0; i < word.length(); i++) {
            if (Character.isDigit(word.charAt(i))) {
                return word.length() <= MAX_STATUS_CODE_DIGITS
                        && OUTCOME_WORDS.contains(previous.toLowerCase(Locale.ROOT));
            }
        }
        return !DATE_WORDS.contains(word)
                && !(word.length() <= SHORT_HEX_LENGTH
                        && word.chars().allMatch(c -> c >= 'a' && c <= 'f'));
    }
}
