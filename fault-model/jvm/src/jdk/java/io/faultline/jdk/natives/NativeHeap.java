package io.faultline.jdk.natives;

import jdk.internal.misc.Unsafe;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.HashMap;
import java.util.Map;

/// The `malloc` heap of one simulated process.
///
/// Blocks are real memory. They are zeroed and strictly aligned, so that neither their contents nor
/// the low bits of their addresses depend on earlier runs.
final class NativeHeap {

    static final int PAGE_SIZE = 4096;

    private static final int CACHE_LINE_BYTES = 64;

    /// A process gets no more than this, whatever the real machine has.
    private static final long MAX_HEAP_BYTES = 4L << 30;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /// @param start what the real allocator returned
    private record Block(long start, long size) {}

    private final Map<Long, Block> blocksByAddress = new HashMap<>();
    private long usedBytes;

    /// Returns the memory at an address.
    static MemorySegment segmentAt(long address, long size) {
        if (address == 0 && size > 0) {
            throw new IllegalArgumentException("a pointer argument must not be NULL");
        }
        return MemorySegment.ofAddress(address).reinterpret(size);
    }

    /// Returns the C string at an address.
    static String readString(long address) {
        return segmentAt(address, stringLength(address) + 1).getString(0);
    }

    /// Returns the length of a C string, without reading past its end.
    static long stringLength(long address) {
        var text = segmentAt(address, Long.MAX_VALUE);
        long length = 0;
        while (text.get(ValueLayout.JAVA_BYTE, length) != 0) {
            length++;
        }
        return length;
    }

    /// @return 0 if the process has no more memory
    long allocate(long size) {
        return allocate(size, 1);
    }

    /// @param alignment a power of two
    /// @return 0 if the process has no more memory
    long allocate(long size, long alignment) {
        if (size < 0 || size > MAX_HEAP_BYTES - usedBytes || alignment > MAX_HEAP_BYTES) {
            return 0;
        }
        long unit = Math.max(alignment, size < PAGE_SIZE ? CACHE_LINE_BYTES : PAGE_SIZE);
        long start = UNSAFE.allocateMemory(size + unit);
        long address = (start + unit - 1) & -unit;
        UNSAFE.setMemory(address, size, (byte) 0);
        blocksByAddress.put(address, new Block(start, size));
        usedBytes += size;
        return address;
    }

    /// @return 0 if the process has no more memory; the old block then stays
    long reallocate(long old, long size) {
        long kept = old == 0 ? 0 : Math.min(blockAt(old).size, size);
        long address = allocate(size);
        if (address != 0) {
            UNSAFE.copyMemory(old, address, kept);
            free(old);
        }
        return address;
    }

    void free(long address) {
        if (address != 0) {
            var block = blockAt(address);
            blocksByAddress.remove(address);
            usedBytes -= block.size;
            UNSAFE.freeMemory(block.start);
        }
    }

    /// Whether a block of exactly this size begins at an address.
    boolean hasBlock(long address, long size) {
        return blocksByAddress.get(address) instanceof Block block && block.size == size;
    }

    private Block blockAt(long address) {
        var block = blocksByAddress.get(address);
        if (block == null) {
            throw new IllegalArgumentException(
                    "the pointer must come from malloc, and must be freed only once");
        }
        return block;
    }

    void freeAll() {
        blocksByAddress.values().forEach(block -> UNSAFE.freeMemory(block.start));
        blocksByAddress.clear();
    }
}
