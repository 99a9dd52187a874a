package io.faultline.report.json;

import io.faultline.kernel.Accessor;
import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Payload;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.SerializedString;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Serializes records to JSON for traces and result files. Enums are written in kebab-case, shards
/// and nodes by name, and times and durations as integer nanoseconds.
///
/// Observations (trace events) also have kebab-case field names. Results keep the Java component
/// names and omit empty `Optional`s.
public final class RecordJson {

    private static final ClassValue<Shape> SHAPES =
            new ClassValue<>() {
                @Override
                protected Shape computeValue(Class<?> type) {
                    return Shape.of(type);
                }
            };

    /// Wraps an observation, or part of one, so that a result serializes it in the trace format.
    public record Observed(Object what) {}

    private RecordJson() {}

    /// The name of a record's kind.
    public static SerializableString kindName(Object record) {
        return SHAPES.get(record.getClass()).kindName();
    }

    /// Writes an observation, or part of one, in the trace format.
    public static void write(JsonGenerator json, Object observed) {
        value(json, observed, false);
    }

    /// Writes an object, record, map, list, string, number or boolean in the result format. Streams
    /// are consumed lazily.
    public static void value(JsonGenerator json, Object value) {
        value(json, value, true);
    }

    /// Returns a value in the result format, on one line.
    public static String toCompactJson(Object value) {
        var bytes = new ByteArrayOutputStream();
        try (var json = Json.compact(bytes)) {
            value(json, value);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static void writeRecord(JsonGenerator json, Record record, boolean inResult) {
        json.writeStartObject();
        for (var component : SHAPES.get(record.getClass()).components()) {
            var value = component.accessor().value(record);
            if (!component.accessor().isUsual(value)
                    && !(inResult && Optional.empty().equals(value))) {
                json.writeName(inResult ? component.name() : component.kebabName());
                value(json, value, inResult);
            }
        }
        json.writeEndObject();
    }

    private static void value(JsonGenerator json, Object value, boolean inResult) {
        switch (value) {
            case null -> json.writeNull();
            case Long number -> json.writeNumber(number);
            case Integer number -> json.writeNumber(number);
            case Double number -> json.writeNumber(number);
            case Boolean bool -> json.writeBoolean(bool);
            case String text -> json.writeString(text);
            case Enum<?> constant -> json.writeString(Kind.name(constant));
            case Duration span -> json.writeNumber(span.toNanos());
            case SimTime time -> json.writeNumber(time.nanos());
            case PartitionId id -> json.writeString(id.toString());
            case Payload values -> json.writeString(values.toString());
            case NodeId id -> json.writeString(id.toString());
            case Optional<?> optional ->
                    optional.ifPresentOrElse(held -> value(json, held, inResult), json::writeNull);
            case Collection<?> list -> value(json, list.stream(), inResult);
            case Stream<?> list -> {
                json.writeStartArray();
                list.forEachOrdered(element -> value(json, element, inResult));
                json.writeEndArray();
            }
            case JsonObject object -> value(json, object.fields(), inResult);
            case Map<?, ?> map -> {
                json.writeStartObject();
                map.forEach((name, below) -> {
                    json.writeName((String) name);
                    value(json, below, inResult);
                });
                json.writeEndObject();
            }
            case Observed(var what) -> value(json, what, false);
            case BigDecimal number -> json.writeNumber(number);
            case Record record -> writeRecord(json, record, inResult);
            default ->
                    throw new IllegalArgumentException(
                            "cannot convert " + value.getClass().getName() + " to JSON");
        }
    }

    /// The cached kind name and components of a record class.
    private record Shape(SerializableString kindName, List<Component> components) {
        static Shape of(Class<?> type) {
            return new Shape(
                    new SerializedString(Kind.name(type)),
                    Accessor.of(type).stream().map(Component::of).toList());
        }
    }

    private record Component(
            SerializableString name, SerializableString kebabName, Accessor accessor) {
        static Component of(Accessor accessor) {
            return new Component(
                    new SerializedString(accessor.name()),
                    new SerializedString(Kind.kebab(accessor.name())),
                    accessor);
        }
    }
}
