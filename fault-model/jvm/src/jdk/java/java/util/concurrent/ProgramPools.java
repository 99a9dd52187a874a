package java.util.concurrent;

import io.faultline.jdk.InPlaceOf;

/// Pools of threads that a program has for itself.
public final class ProgramPools {

    private ProgramPools() {}

    /// The common pool.
    public static ForkJoinPool common() {
        return new ForkJoinPool((byte) 0);
    }

    /// Pools are numbered in their names.
    @InPlaceOf(ForkJoinPool.class)
    public static int getAndAddPoolIds(int more) {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? ForkJoinPool.getAndAddPoolIds(more) : jvm.nextPool();
    }
}
