package io.faultline.substitute.rocksdb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A Java implementation of one of RocksDB's built-in merge operators, such as `stringappend` or
/// `uint64add`, for the RocksDB substitute.
@FunctionalInterface
interface MergeFunction {

    /// @param existing null if the key has no value
    byte[] merge(byte[] existing, byte[] operand);

    static Object execute(NativeCall call) {
        return NativeHandles.add(
                switch (call.arguments().isEmpty() ? null : call.arguments().getFirst()) {
                    case Character delimiter ->
                            stringAppend(new byte[] {(byte) delimiter.charValue()});
                    case String delimiter ->
                            stringAppend(delimiter.getBytes(StandardCharsets.UTF_8));
                    case null -> named("uint64add");
                    default -> throw call.unsupported();
                });
    }

    static MergeFunction named(String name) {
        return switch (name) {
            case "stringappend", "stringappendtest" -> stringAppend(new byte[] {','});
            case "put", "put_v1" -> (_, operand) -> operand;
            case "max" ->
                    (existing, operand) ->
                            Arrays.compareUnsigned(existing, operand) < 0 ? operand : existing;
            case "uint64add" ->
                    (existing, operand) ->
                            ByteBuffer.allocate(Long.BYTES)
                                    .order(ByteOrder.LITTLE_ENDIAN)
                                    .putLong(decodeUint64(existing) + decodeUint64(operand))
                                    .array();
            default -> throw StatusException.unsupported("this merge operator", name);
        };
    }

    private static MergeFunction stringAppend(byte[] delimiter) {
        return (existing, operand) ->
                existing == null
                        ? operand
                        : ByteBuffer.allocate(existing.length + delimiter.length + operand.length)
                                .put(existing)
                                .put(delimiter)
                                .put(operand)
                                .array();
    }

    /// RocksDB counts a value of any other length as 0.
    private static long decodeUint64(byte[] value) {
        return value == null || value.length != Long.BYTES
                ? 0
                : ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }
}
