package io.faultline.report;

import io.faultline.kernel.Accessor;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Payload;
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

    private static final byte[] INDEX_PREFIX = ascii("{\"i\":");
    private static final byte[] TIME_PREFIX = ascii(",\"t\":");
    private static final byte[] AT_PREFIX = ascii(",\"at\":");
    private static final byte[] ACTOR_PREFIX = ascii(",\"actor\":");
    private static final byte[] CAUSE_PREFIX = ascii("},\"cause\":");
    private static final byte[] NO_CAUSE = ascii("}");
    private static final byte[] LINE_END = ascii("}\n");
    private static final byte[] COMMA = ascii(",");

    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_SIZE];
    private int bufferedBytes;

    private final ByteArrayOutputStream encoderOutput;
    private final JsonGenerator json;
    private final Map<Object, byte[]> encodedNames = new HashMap<>(); // looked up, never iterated
    private final Map<Class<?>, Shape> shapes = new HashMap<>(); // looked up, never iterated

    /// The encoded kind and keys that all lines of one observation type share.
    private final class Shape {
        private final byte[] encodedKind;
        private final Accessor[] components;
        private final byte[][] encodedKeys;

        Shape(Class<?> type) {
            encodedKind = utf8(",\"kind\":" + quoted(Kind.name(type)) + ",\"what\":{");
            components = Accessor.of(type).toArray(Accessor[]::new);
            encodedKeys = new byte[components.length][];
            for (int i = 0; i < encodedKeys.length; i++) {
                encodedKeys[i] = utf8(quoted(Kind.kebab(components[i].name())) + ":");
            }
        }
    }

    private EventLines(OutputStream out, ByteArrayOutputStream encoderOutput, JsonGenerator json) {
        this.out = out;
        this.encoderOutput = encoderOutput;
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
        append(INDEX_PREFIX);
        append(entry.index());
        append(TIME_PREFIX);
        append(entry.time().nanos());
        append(AT_PREFIX);
        writeString(entry.time().toString());
        append(ACTOR_PREFIX);
        writeString(entry.actor());
        writeObservation(entry.what());
        if (entry.cause() == Trace.NO_CAUSE) {
            append(NO_CAUSE);
        } else {
            append(CAUSE_PREFIX);
            append(entry.cause());
        }
        append(LINE_END);
    }

    private void writeObservation(Object what) throws IOException {
        var shape = shapes.get(what.getClass());
        if (shape == null) {
            shape = new Shape(what.getClass());
            shapes.put(what.getClass(), shape);
        }
        append(shape.encodedKind);
        boolean isFirst = true;
        for (int i = 0; i < shape.components.length; i++) {
            var value = shape.components[i].value(what);
            if (!shape.components[i].isUsual(value)) {
                if (!isFirst) {
                    append(COMMA);
                }
                isFirst = false;
                append(shape.encodedKeys[i]);
                writeValue(value);
            }
        }
    }

    private void writeValue(Object value) throws IOException {
        if (value instanceof String || value instanceof Payload) {
            writeString(value.toString());
        } else if (value instanceof PartitionId
                || value instanceof NodeId
                || value instanceof Enum
                || value instanceof Boolean) {
            append(encodedName(value));
        } else if (value instanceof Duration span) {
            append(span.toNanos());
        } else if (value instanceof SimTime time) {
            append(time.nanos());
        } else if (value instanceof Long || value instanceof Integer) {
            append(((Number) value).longValue());
        } else {
            append(encode(value));
        }
    }

    private void writeString(String text) throws IOException {
        if (!appendUnescaped(text)) {
            append(encode(text));
        }
    }

    /// Appends a string in quotes.
    ///
    /// @return false, having appended nothing, if it needs an escape, is not ASCII or does not fit
    private boolean appendUnescaped(String text) {
        int at = bufferedBytes;
        if (text.length() > BUFFER_SIZE - at - 2) {
            return false;
        }
        buffer[at++] = '"';
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next > '~' || next == '"' || next == '\\') {
                return false;
            }
            buffer[at++] = (byte) next;
        }
        buffer[at++] = '"';
        bufferedBytes = at;
        return true;
    }

    private byte[] encodedName(Object name) {
        var known = encodedNames.get(name);
        if (known == null) {
            known = encode(name);
            if (encodedNames.size() < MAX_CACHED_NAMES) {
                encodedNames.put(name, known);
            }
        }
        return known;
    }

    private String quoted(String text) {
        return new String(encode(text), StandardCharsets.UTF_8);
    }

    private byte[] encode(Object value) {
        encoderOutput.reset();
        RecordJson.write(json, value);
        json.flush();
        return encoderOutput.toByteArray();
    }

    private void append(long number) throws IOException {
        if (bufferedBytes > BUFFER_SIZE - MAX_NUMBER_LENGTH) {
            flush();
        }
        bufferedBytes = NumberOutput.outputLong(number, buffer, bufferedBytes);
    }

    private void append(byte[] bytes) throws IOException {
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
