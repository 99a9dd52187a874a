package io.faultline.substitute.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Supplier;

/// A named key comparator of the RocksDB substitute: bytewise, reverse bytewise, or one that the
/// program implements in Java.
///
/// @param name stored in the manifest, so that a database cannot be opened with another order
record KeyOrder(Supplier<String> name, Comparator<byte[]> comparator) {

    static final KeyOrder BYTEWISE =
            new KeyOrder(() -> "leveldb.BytewiseComparator", Arrays::compareUnsigned);

    static final KeyOrder REVERSE =
            new KeyOrder(() -> "rocksdb.ReverseBytewiseComparator", BYTEWISE.comparator.reversed());

    /// Wraps a comparator that the program has written in Java.
    static Object execute(NativeCall call) {
        if (!call.methodName().equals("createNewComparator")) {
            throw call.unsupported();
        }
        var name = NativeCall.findMethod(call.declaringClass(), "name", 0);
        var compare = NativeCall.findMethod(call.declaringClass(), "compare", 2);
        var target = call.receiver();
        return NativeHandles.add(
                new KeyOrder(
                        () -> (String) NativeCall.invoke(name, target),
                        (a, b) ->
                                (Integer)
                                        NativeCall.invoke(
                                                compare,
                                                target,
                                                copyToBuffer(a),
                                                copyToBuffer(b))));
    }

    private static ByteBuffer copyToBuffer(byte[] key) {
        return ByteBuffer.wrap(key.clone());
    }
}
