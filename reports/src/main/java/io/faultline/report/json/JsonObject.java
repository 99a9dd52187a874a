package io.faultline.report.json;

import tools.jackson.core.util.DefaultIndenter;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedMap;

/// Builds a JSON object for a result file. Fields keep their insertion order, and [RecordJson]
/// serializes their values.
public final class JsonObject {

    private final SequencedMap<String, Object> fields = new LinkedHashMap<>();

    /// Adds a field, unless its value is an empty `Optional`.
    public JsonObject with(String name, Object value) {
        switch (value) {
            case Optional<?> optional -> optional.ifPresent(held -> fields.put(name, held));
            case OptionalDouble number -> number.ifPresent(held -> fields.put(name, held));
            case null, default -> fields.put(name, value);
        }
        return this;
    }

    /// Adds a field, unless it has no elements.
    public JsonObject withUnlessEmpty(String name, Collection<?> elements) {
        return elements.isEmpty() ? this : with(name, elements);
    }

    Map<String, Object> fields() {
        return fields;
    }

    /// Returns compact JSON on one line.
    public String toCompactJson() {
        return RecordJson.toCompactJson(this);
    }

    /// Returns indented JSON that ends with a newline.
    public String toIndentedJson() {
        var bytes = new ByteArrayOutputStream();
        write(bytes);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /// Writes the same JSON as [#toIndentedJson].
    public void write(OutputStream out) {
        try (var json = Json.indented(out, new DefaultIndenter("  ", "\n"))) {
            RecordJson.value(json, this);
            json.writeRaw('\n');
        }
    }
}
