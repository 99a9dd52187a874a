package io.faultline.substitute.rocksdb;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Maps the fake native pointers that the `org.rocksdb` classes hold to the Java objects of the
/// RocksDB substitute. Handles are never reused, so a use after free is detected.
final class NativeHandles {

    private static final long FIRST_HANDLE = 0x7f00_0000_0000L;
    private static final AtomicLong NEXT_HANDLE = new AtomicLong(FIRST_HANDLE);
    private static final Map<Long, Object> OBJECTS_BY_HANDLE = new ConcurrentHashMap<>();

    private NativeHandles() {}

    static long add(Object object) {
        long handle = NEXT_HANDLE.getAndIncrement();
        OBJECTS_BY_HANDLE.put(handle, object);
        return handle;
    }

    /// @return null for a null pointer
    /// @throws IllegalStateException if the object was freed
    static Object get(long handle) {
        var object = OBJECTS_BY_HANDLE.get(handle);
        if (object == null && handle != 0) {
            throw new IllegalStateException(
                    "a RocksDB object was used after it was closed; with the native library this is"
                            + " a use after free, which can crash the JVM");
        }
        return object;
    }

    /// @return null if it was already freed
    static Object remove(long handle) {
        return OBJECTS_BY_HANDLE.remove(handle);
    }
}
