package io.faultline.scenario.service;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/// A command for MongoDB's `admin` database, as an `OP_MSG` of its wire protocol with a document in
/// BSON (bsonspec.org).
///
/// @param document its values are strings, integers, booleans, lists and maps
/// @param harmlessErrors the codes of the errors that count as success
record MongoDbCommand(SequencedMap<String, Object> document, List<Integer> harmlessErrors)
        implements LoginInterceptor.Provision {
    private static final int OP_MSG = 2013;

    /// The standard header, the flags, and the kind of the one section.
    private static final int HEADER_BYTES = 21;

    private static final int DOUBLE = 0x01;
    private static final int STRING = 0x02;
    private static final int DOCUMENT = 0x03;
    private static final int ARRAY = 0x04;
    private static final int BOOLEAN = 0x08;
    private static final int INT32 = 0x10;

    MongoDbCommand(String name, Object argument, Integer... harmlessErrors) {
        this(commandDocument(name, argument), List.of(harmlessErrors));
    }

    /// The server takes the first key for the name of the command.
    private static SequencedMap<String, Object> commandDocument(String name, Object argument) {
        var document = new LinkedHashMap<>(Map.of(name, argument));
        document.put("$db", "admin");
        return document;
    }

    @Override
    public byte[] request() {
        var body = encode(document);
        return buffer(HEADER_BYTES + body.length)
                .putInt(HEADER_BYTES + body.length)
                .putInt(1)
                .putInt(0)
                .putInt(OP_MSG)
                .position(HEADER_BYTES)
                .put(body)
                .array();
    }

    @Override
    public boolean isResponseComplete(byte[] response) {
        return response.length >= Integer.BYTES
                && response.length
                        >= ByteBuffer.wrap(response).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }

    @Override
    public Optional<byte[]> refusal(byte[] response) {
        return contains(response, element("ok", 1.0))
                        || harmlessErrors.stream()
                                .anyMatch(code -> contains(response, element("code", code)))
                ? Optional.empty()
                : Optional.of(response);
    }

    private static boolean contains(byte[] reply, byte[] element) {
        return IntStream.rangeClosed(HEADER_BYTES, reply.length - element.length)
                .anyMatch(at ->
                        Arrays.equals(reply, at, at + element.length, element, 0, element.length));
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] encode(Map<?, ?> map) {
        var elements = new ByteArrayOutputStream();
        map.forEach((name, value) -> elements.writeBytes(element(name.toString(), value)));
        int size = Integer.BYTES + elements.size() + 1;
        return buffer(size).putInt(size).put(elements.toByteArray()).array();
    }

    private static byte[] element(String name, Object value) {
        return switch (value) {
            case Double number ->
                    element(DOUBLE, name, buffer(Double.BYTES).putDouble(number).array());
            case Integer number ->
                    element(INT32, name, buffer(Integer.BYTES).putInt(number).array());
            case Boolean flag -> element(BOOLEAN, name, new byte[] {(byte) (flag ? 1 : 0)});
            case Map<?, ?> map -> element(DOCUMENT, name, encode(map));
            case List<?> list -> {
                var indexed = new LinkedHashMap<Integer, Object>();
                list.forEach(it -> indexed.put(indexed.size(), it));
                yield element(ARRAY, name, encode(indexed));
            }
            default -> {
                var text = nulTerminated(value.toString());
                yield element(
                        STRING,
                        name,
                        buffer(Integer.BYTES + text.length).putInt(text.length).put(text).array());
            }
        };
    }

    private static byte[] element(int type, String name, byte[] value) {
        var key = nulTerminated(name);
        return buffer(1 + key.length + value.length).put((byte) type).put(key).put(value).array();
    }

    private static byte[] nulTerminated(String text) {
        return (text + '\0').getBytes(StandardCharsets.UTF_8);
    }
}
