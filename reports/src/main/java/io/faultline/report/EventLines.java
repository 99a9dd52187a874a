package io.faultline.report;

import io.faultline.kernel.Accessor;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.report.json.Json;
import io.faultline.report.json.RecordJson;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.io.NumberOutput;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Serialises a trace for the [EventLog], as one JSON object per line.
///
/// Most of a line consists of names that recur in other lines. For speed, [RecordJson] encodes each
/// name once, and lines are assembled from the cached bytes and their numbers.
final class EventLines {

    private static final int BUFFER_SIZE = 1 << 16;

    /// The maximum length of a `long` in decimal.
    private static final int MAX_NUMBER_LENGTH = 20;

    /// The capacity of the name cache. Further names are encoded each time.
    private static final int MAX_CACHED_NAMES = 1 << 18;

    private static final byte[] INDEX = ascii("{\"i\":");
    private static final byte[] TIME = ascii(",\"t\":");
    private static final byte[] AT = ascii(",\"at\":\"");
    private static final byte[] ACTOR = ascii("\",\"actor\":");
    private static final byte[] CAUSE = ascii("},\"cause\":");
    private static final byte[] NO_CAUSE = ascii("}");
    private static final byte[] END = ascii("}\n");
    private static final byte[] COMMA = ascii(",");

    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_SIZE];
    private int bufferedBytes;

    private final ByteArrayOutputStream encoded;
    private final JsonGenerator json;
    private final Map<Object, byte[]> names = new HashMap<>(); // looked up, never iterated
    private final Map<Class<?>, Shape> shapes = new HashMap<>(); // looked up, never iterated

    /// The encoded kind and keys that all lines of one observation type share.
    private final class Shape {
        private final byte[] kind;
        private final Accessor[] components;
        private final byte[][] keys;

        Shape(Class<?> type) {
            kind = utf8(",\"kind\":" + quoted(Kind.name(type)) + ",\"what\":{");
            components = Accessor.of(type).toArray(Accessor[]::new);
            keys = new byte[components.length][];
            for (int i = 0; i < keys.length; i++) {
                keys[i] = utf8(quoted(Kind.kebab(components[i].name())) + ":");
            }
        }
    }

    private EventLines(OutputStream out, ByteArrayOutputStream encoded, JsonGenerator json) {
        this.out = out;
        this.encoded = encoded;
        this.json = json;
    }

    /// Writes a line for each entry of a trace.
    static void write(Trace trace, OutputStream out) throws IOException {
        var encoded = new ByteArrayOutputStream();
        try (var json = Json.compact(encoded)) {
            var lines = new EventLines(out, encoded, json);
            for (int i = 0; i < trace.size(); i++) {
                lines.writeLine(trace.get(i));
            }
            lines.flush();
        }
    }

    private void writeLine(Trace.Entry entry) throws IOException {
        put(INDEX);
        put(entry.index());
        put(TIME);
        put(entry.time().nanos());
        put(AT);
        put(ascii(entry.time().toString()));
        put(ACTOR);
        put(encodedName(entry.actor()));
        writeObservation(entry.what());
        if (entry.cause() == Trace.NO_CAUSE) {
            put(NO_CAUSE);
        } else {
            put(CAUSE);
            put(entry.cause());
        }
        put(END);
    }

    private void writeObservation(Object what) throws IOException {
        var shape = shapes.get(what.getClass());
        if (shape == null) {
            shape = new Shape(what.getClass());
            shapes.put(what.getClass(), shape);
        }
        put(shape.kind);
        boolean isFirst = true;
        for (int i = 0; i < shape.components.length; i++) {
            var value = shape.components[i].value(what);
            if (!shape.components[i].isUsual(value)) {
                if (!isFirst) {
                    put(COMMA);
                }
                isFirst = false;
                put(shape.keys[i]);
                writeValue(value);
            }
        }
    }

    private void writeValue(Object value) throws IOException {
        if (value instanceof PartitionId || value instanceof NodeId || value instanceof Enum) {
            put(encodedName(value));
        } else if (value instanceof Duration span) {
            put(span.toNanos());
        } else if (value instanceof SimTime time) {
            put(time.nanos());
        } else if (value instanceof Long || value instanceof Integer) {
            put(((Number) value).longValue());
        } else {
            put(encode(value));
        }
    }

    private byte[] encodedName(Object name) {
        var known = names.get(name);
        if (known == null) {
            known = encode(name);
            if (names.size() < MAX_CACHED_NAMES) {
                names.put(name, known);
            }
        }
        return known;
    }

    private String quoted(String text) {
        return new String(encode(text), StandardCharsets.UTF_8);
    }

    private byte[] encode(Object value) {
        encoded.reset();
        RecordJson.write(json, value);
        json.flush();
        return encoded.toByteArray();
    }

    private void put(long number) throws IOException {
        if (bufferedBytes > BUFFER_SIZE - MAX_NUMBER_LENGTH) {
            flush();
        }
        bufferedBytes = NumberOutput.outputLong(number, buffer, bufferedBytes);
    }

    private void put(byte[] bytes) throws IOException {
        if (bytes.length > BUFFER_SIZE - bufferedBytes) {
            flush();
        }
        if (bytes.length > BUFFER_SIZE) {
            out.write(bytes);
        } else {
            System.arraycopy(bytes, 0, buffer, bufferedBytes, bytes.length);
            bufferedBytes += bytes.length;
        }
    }

    private void flush() throws IOException {
        out.write(buffer, 0, bufferedBytes);
        bufferedBytes = 0;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
