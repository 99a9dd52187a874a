package io.faultline.driver;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds and substitutes the placeholders in the test client's request templates. They are written
/// `$id` or `$(id)`, and get new values for each operation.
public final class Placeholders {

    public static final String ID = "id";
    public static final String KEY = "key";
    public static final String FROM = "from";
    public static final String TO = "to";
    public static final String AMOUNT = "amount";
    public static final String OPERATIONS = "operations";

    /// All of them.
    public static final List<String> NAMES = List.of(ID, KEY, FROM, TO, AMOUNT, OPERATIONS);

    private static final String REFERENCE_REGEX = referenceRegex(NAMES);
    private static final Pattern REFERENCE_PATTERN = Pattern.compile(REFERENCE_REGEX);
    private static final Pattern WHOLE_STRING_PLACEHOLDER =
            Pattern.compile("(?<!\\\\)\"" + REFERENCE_REGEX + "\"(?!\\s*:)");
    private static final Pattern NUMBER_OR_ARRAY = Pattern.compile("0|[1-9]\\d*|\\[.*");

    private Placeholders() {}

    /// The pattern of a reference to any of some names.
    static String referenceRegex(Collection<String> names) {
        return "\\$(?:\\((%1$s)\\)|(%1$s)\\b)"
                .formatted(names.stream().map(Pattern::quote).collect(Collectors.joining("|")));
    }

    /// The names that a text refers to.
    public static List<String> in(String text) {
        return REFERENCE_PATTERN.matcher(text).results().map(Placeholders::referencedName).toList();
    }

    /// Doubles the dollar sign of each, so that it is not taken for a parameter of the scenario.
    ///
    /// @param saved further names, of [SavedValues]
    public static String escape(String text, List<String> saved) {
        return Pattern.compile(
                        "\\$\\$|"
                                + referenceRegex(
                                        Stream.concat(NAMES.stream(), saved.stream()).toList()))
                .matcher(text)
                .replaceAll(it ->
                        Matcher.quoteReplacement(
                                it.group().equals("$$") ? "$$" : "$" + it.group()));
    }

    static String substitute(String text, Map<String, String> values) {
        return REFERENCE_PATTERN
                .matcher(text)
                .replaceAll(it -> Matcher.quoteReplacement(values.get(referencedName(it))));
    }

    /// A string that consists of a placeholder becomes a number or an array if its value is one. No
    /// value needs escaping.
    static String substituteInJson(String json, Map<String, String> values) {
        var typed =
                WHOLE_STRING_PLACEHOLDER
                        .matcher(json)
                        .replaceAll(it -> {
                            var value = values.get(referencedName(it));
                            return Matcher.quoteReplacement(
                                    NUMBER_OR_ARRAY.matcher(value).matches() ? value : it.group());
                        });
        return substitute(typed, values);
    }

    static String referencedName(MatchResult reference) {
        return reference.group(1) == null ? reference.group(2) : reference.group(1);
    }
}
