package io.faultline.jdk;

import jdk.internal.misc.VM;

/// Reports empty NIO buffer pools to simulated programs. The JVM's counters are nondeterministic:
/// they include the buffers of all processes, and fall whenever the real garbage collector runs.
public final class BufferPools {

    private BufferPools() {}

    @InPlaceOf(value = VM.BufferPool.class, member = "getCount", forPrograms = true)
    @InPlaceOf(value = VM.BufferPool.class, member = "getMemoryUsed", forPrograms = true)
    @InPlaceOf(value = VM.BufferPool.class, member = "getTotalCapacity", forPrograms = true)
    public static long usage(VM.BufferPool pool) {
        return 0;
    }
}
