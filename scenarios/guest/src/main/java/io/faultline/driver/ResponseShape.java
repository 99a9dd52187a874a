package io.faultline.driver;

import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.JsonPathException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Learns the structure (type, JSON fields and words) of an operation's responses during the
/// warm-up. The test client uses it to distinguish a valid response without ids from an unrelated
/// one, such as an error page with status 200.
final class ResponseShape {

    private static final String ARRAY_PREFIX = "[";
    private static final String OBJECT_PREFIX = "{";
    private static final String MARKUP_PREFIX = "<";

    private final Set<String> traits = ConcurrentHashMap.newKeySet();

    void learn(List<String> documents) {
        documents.forEach(it -> traits.addAll(traits(it)));
    }

    /// Whether a document is empty, or has no trait that the known ones lacked.
    boolean matches(String document) {
        return traits.containsAll(traits(document));
    }

    /// Whether it is a web page, unlike the known responses.
    boolean isUnexpectedMarkup(String document) {
        return document.strip().startsWith(MARKUP_PREFIX) && !traits.contains(MARKUP_PREFIX);
    }

    /// The type of a document, with the fields of its objects and its words other than ids.
    private static List<String> traits(String document) {
        var text = document.strip();
        if (text.isEmpty() || List.of("null", "[]", "{}", "\"\"").contains(text)) {
            return List.of();
        }
        if (text.startsWith(OBJECT_PREFIX)) {
            return Stream.concat(Stream.of(OBJECT_PREFIX), fieldNameTraits(parseFields(text)))
                    .toList();
        }
        if (text.startsWith(ARRAY_PREFIX)) {
            var elements =
                    tryParseJson(text).orElse(null) instanceof List<?> list ? list : List.of();
            return Stream.concat(
                            Stream.of(ARRAY_PREFIX),
                            elements.stream()
                                    .flatMap(it ->
                                            it instanceof Map<?, ?> fields
                                                    ? fieldNameTraits(fields)
                                                    : words(String.valueOf(it))))
                    .toList();
        }
        return text.startsWith(MARKUP_PREFIX) ? List.of(MARKUP_PREFIX) : words(text).toList();
    }

    private static Stream<String> fieldNameTraits(Map<?, ?> fields) {
        return fields.entrySet().stream()
                .filter(it -> it.getValue() != null)
                .map(it -> OBJECT_PREFIX + it.getKey());
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split("[\\s,\"]+")).filter(it -> !it.isEmpty() && !IdFormat.isId(it));
    }

    /// The fields of a JSON object; empty for any other document.
    static Map<?, ?> parseFields(String document) {
        return document.strip().startsWith(OBJECT_PREFIX)
                        && tryParseJson(document).orElse(null) instanceof Map<?, ?> fields
                ? fields
                : Map.of();
    }

    /// Empty for a document that is not JSON.
    static Optional<Object> tryParseJson(String json) {
        try {
            return Optional.ofNullable(JsonPath.parse(json).json());
        } catch (JsonPathException _) {
            return Optional.empty();
        }
    }
}
