package java.util.concurrent;

import io.faultline.jdk.InPlaceOf;

/// Gives each simulated program its own common `ForkJoinPool` and its own numbering of pools.
public final class ProgramPools {

    private ProgramPools() {}

    /// Creates a common pool.
    public static ForkJoinPool createCommonPool() {
        return new ForkJoinPool((byte) 0);
    }

    /// Returns the next pool number, which appears in thread names.
    @InPlaceOf(ForkJoinPool.class)
    public static int getAndAddPoolIds(int more) {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? ForkJoinPool.getAndAddPoolIds(more) : jvm.nextPoolNumber();
    }
}
