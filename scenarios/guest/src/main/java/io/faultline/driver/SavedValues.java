package io.faultline.driver;

import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.JsonPathException;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Stores values that the HTTP test client extracts from the responses to its setup requests, such
/// as a login token, and substitutes them into later requests.
public final class SavedValues {
    /// In place of a JSONPath, it takes the id of a write from the header of that name.
    public static final String LOCATION_HEADER = "Location";

    private final Pattern referencePattern;
    private final Map<String, String> values = new ConcurrentHashMap<>(); // never iterated

    /// @param names those that will be saved
    public SavedValues(Collection<String> names) {
        referencePattern =
                Pattern.compile(names.isEmpty() ? "(?!)" : Placeholders.referenceRegex(names));
    }

    /// The names that a text refers to.
    public List<String> in(String text) {
        return referencePattern.matcher(text).results().map(Placeholders::referencedName).toList();
    }

    void put(String name, String value) {
        values.put(name, value);
    }

    boolean canSubstitute(String text) {
        return in(text).stream().allMatch(values::containsKey);
    }

    /// @param encoding makes a value fit its place
    String substitute(String text, UnaryOperator<String> encoding) {
        return referencePattern
                .matcher(text)
                .replaceAll(it ->
                        Matcher.quoteReplacement(
                                encoding.apply(values.get(Placeholders.referencedName(it)))));
    }

    /// The first value that a JSONPath selects in a body; `$` selects plain text too.
    static String selectFirstValue(String body, String name, String path) throws RequestException {
        Object value;
        try {
            value =
                    path.equals("$") && !body.startsWith("\"")
                            ? body.strip()
                            : JsonPath.parse(body).read(path);
        } catch (JsonPathException | IllegalArgumentException _) {
            value = null;
        }
        return ServiceOperation.flatten(value)
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElseThrow(() ->
                        RequestException.rejected(
                                "cannot save %s, because %s selects nothing in %s"
                                        .formatted(
                                                name, path, RequestException.quoteExcerpt(body))));
    }
}
