package io.faultline.scenario.format;

import io.faultline.model.Setting;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.StringWriter;
import java.math.BigDecimal;

/// A setting that holds a validated JSON document, such as a client's request body. A scenario may
/// write it as YAML or as a JSON string; [#convertToJson] converts both to JSON text.
@Bare
public record JsonText(@Setting("the document") String text) {

    public JsonText {
        try (var parser = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
            parser.nextToken();
            parser.skipChildren();
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException(
                        "json must be one document; got '%s'".formatted(text));
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "json is not valid: %s; got '%s'".formatted(e.getOriginalMessage(), text), e);
        }
    }

    /// The JSON of a value. A text that begins like an object, an array or a string is JSON
    /// already.
    public static Yaml convertToJson(Yaml value) {
        if (value instanceof Scalar(_, var text, var type)
                && (type == Yaml.Type.NULL
                        || type == Yaml.Type.REFUSED
                        || text.stripLeading().matches("(?s)[{\\[\"].*"))) {
            return value;
        }
        var text = new StringWriter();
        try (var json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            write(value, json);
        }
        // A number alone would be read back as a string, so it is one from the start.
        var document =
                value instanceof Scalar(_, var word, var type) && type != Yaml.Type.TEXT
                        ? '"' + word + '"'
                        : text.toString();
        return new Scalar(value.place(), document, Yaml.Type.TEXT);
    }

    private static void write(Yaml value, JsonGenerator json) {
        switch (value) {
            case Mapping(_, var entries) -> {
                json.writeStartObject();
                for (var entry : entries) {
                    json.writeName(entry.name());
                    write(entry.value(), json);
                }
                json.writeEndObject();
            }
            case Sequence(_, var items) -> {
                json.writeStartArray();
                items.forEach(item -> write(item, json));
                json.writeEndArray();
            }
            case Scalar(_, var text, var type) -> {
                switch (type) {
                    case NULL -> json.writeNull();
                    case BOOLEAN -> json.writeBoolean(Boolean.parseBoolean(text));
                    case INTEGER, DECIMAL -> writeNumber(text, json);
                    case TEXT, REFUSED -> json.writeString(text);
                }
            }
        }
    }

    private static void writeNumber(String text, JsonGenerator json) {
        try {
            json.writeNumber(new BigDecimal(text));
        } catch (NumberFormatException _) {
            json.writeString(text); // JSON has no such number as 0x1F or .inf.
        }
    }
}
