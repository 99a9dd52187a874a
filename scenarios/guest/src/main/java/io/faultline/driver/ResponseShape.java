package io.faultline.driver;

import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.JsonPathException;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The form of the responses that an operation gave while the service was known to work. It tells a
/// response without ids from one that is something else, such as an error page with status 200.
final class ResponseShape {

    private static final String ARRAY = "[";
    private static final String OBJECT = "{";
    private static final String MARKUP = "<";

    /// The id of any declared client.
    private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]*-k\\d+-\\d+");

    private final Set<String> traits = ConcurrentHashMap.newKeySet();

    void learn(List<String> documents) {
        documents.forEach(it -> traits.addAll(traits(it)));
    }

    /// Whether a document is empty, or has no trait that the known ones lacked.
    boolean fits(String document) {
        return traits.containsAll(traits(document));
    }

    /// Whether it is a web page, unlike the known responses.
    boolean isUnexpectedMarkup(String document) {
        return document.strip().startsWith(MARKUP) && !traits.contains(MARKUP);
    }

    /// The type of a document, with the fields of an object or the words of a text.
    private static List<String> traits(String document) {
        var text = document.strip();
        if (text.isEmpty() || List.of("null", "[]", "{}", "\"\"").contains(text)) {
            return List.of();
        }
        if (text.startsWith(OBJECT)) {
            return fields(text).entrySet().stream()
                    .filter(it -> it.getValue() != null)
                    .map(it -> OBJECT + it.getKey())
                    .toList();
        }
        if (text.startsWith(ARRAY) || text.startsWith(MARKUP)) {
            return List.of(text.substring(0, 1));
        }
        return Stream.of(text.split("[\\s,\"]+"))
                .filter(it -> !it.isEmpty() && !ID.matcher(it).matches())
                .toList();
    }

    /// The fields of a JSON object; empty for any other document.
    static Map<?, ?> fields(String document) {
        try {
            return document.strip().startsWith(OBJECT)
                            && JsonPath.parse(document).json() instanceof Map<?, ?> fields
                    ? fields
                    : Map.of();
        } catch (JsonPathException _) {
            return Map.of();
        }
    }
}
