package io.faultline.toolchain.image;

import io.faultline.report.json.Json;

import tools.jackson.core.JacksonException;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A value in a JSON document. An absent value and `null` read as empty, and a value of the wrong
/// type is an [ImageException]. Messages quote nothing from the document, which may hold a
/// password.
final class JsonValue {

    private final Object value;
    private final String documentName;
    private final String name;

    private JsonValue(Object value, String documentName, String name) {
        this.value = value;
        this.documentName = documentName;
        this.name = name;
    }

    /// @param document what messages call the document
    static JsonValue parse(byte[] text, String document) {
        try (var parser = Json.parser(text)) {
            if (parser.nextToken() != null) {
                var value = Json.read(parser, members -> members, null);
                if (parser.nextToken() == null) {
                    return new JsonValue(value, document, "the content");
                }
            }
        } catch (JacksonException _) {
            // Its message quotes the document.
        }
        throw ImageException.damaged("%s is not valid JSON", document);
    }

    boolean isPresent() {
        return value != null;
    }

    JsonValue get(String member) {
        return new JsonValue(members().get(member), documentName, "'" + member + "'");
    }

    List<String> memberNames() {
        return members().keySet().stream().map(String::valueOf).toList();
    }

    List<JsonValue> arrayItems() {
        return switch (value) {
            case null -> List.of();
            case List<?> items ->
                    items.stream()
                            .map(it -> new JsonValue(it, documentName, "an item of " + name))
                            .toList();
            default -> throw typeError("a list");
        };
    }

    String text() {
        return switch (value) {
            case null -> "";
            case String text -> text;
            default -> throw typeError("a string");
        };
    }

    /// Docker accepts a single string for a list of strings.
    List<String> stringList() {
        return value instanceof String text
                ? List.of(text)
                : arrayItems().stream().map(JsonValue::text).toList();
    }

    Optional<Long> number() {
        return switch (value) {
            case null -> Optional.empty();

            case Long number -> Optional.of(number);
            default -> throw typeError("a 64-bit integer");
        };
    }

    private Map<?, ?> members() {
        return switch (value) {
            case null -> Map.of();
            case Map<?, ?> members -> members;
            default -> throw typeError("an object");
        };
    }

    private ImageException typeError(String type) {
        return ImageException.damaged("%s of %s is not %s", name, documentName, type);
    }
}
