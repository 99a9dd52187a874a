package io.faultline.driver;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The values that a client's set-up requests have saved from their responses, such as a token.
public final class SavedValues {
    private final Pattern references;
    private final Map<String, String> values = new ConcurrentHashMap<>(); // never iterated

    /// @param names those that will be saved
    public SavedValues(Collection<String> names) {
        references = Pattern.compile(names.isEmpty() ? "(?!)" : Placeholders.reference(names));
    }

    /// The names that a text refers to.
    public List<String> in(String text) {
        return references.matcher(text).results().map(Placeholders::name).toList();
    }

    void put(String name, String value) {
        values.put(name, value);
    }

    boolean canFill(String text) {
        return in(text).stream().allMatch(values::containsKey);
    }

    /// @param encoding makes a value fit its place
    String fill(String text, UnaryOperator<String> encoding) {
        return references
                .matcher(text)
                .replaceAll(it ->
                        Matcher.quoteReplacement(
                                encoding.apply(values.get(Placeholders.name(it)))));
    }
}
