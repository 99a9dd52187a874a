package java.util.concurrent;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.access.JavaUtilConcurrentTLRAccess;

/// Makes the striped counters of `ConcurrentHashMap` and `LongAdder` choose a cell by thread id
/// instead of `ThreadLocalRandom`, to keep runs deterministic.
///
/// A counter starts to use cells when two threads of the JVM happen to race on it. All processes
/// share some counters, such as the one in the table of method types. Seeding the generator there
/// would depend on that race, and would link lambdas while one is being linked.
public final class CounterProbes {

    private static final String MAP_CLASS = "java.util.concurrent.ConcurrentHashMap";
    private static final String STRIPED64_CLASS = "java.util.concurrent.atomic.Striped64";

    private CounterProbes() {}

    /// Never 0, which would ask for seeding.
    @InPlaceOf(value = ThreadLocalRandom.class, in = MAP_CLASS)
    public static int getProbe() {
        return (int) Thread.currentThread().threadId() | Integer.MIN_VALUE;
    }

    @InPlaceOf(value = ThreadLocalRandom.class, in = MAP_CLASS)
    public static int advanceProbe(int probe) {
        return probe + 1 | Integer.MIN_VALUE;
    }

    @InPlaceOf(value = JavaUtilConcurrentTLRAccess.class, in = STRIPED64_CLASS)
    public static int getThreadLocalRandomProbe(JavaUtilConcurrentTLRAccess access) {
        return getProbe();
    }

    @InPlaceOf(value = JavaUtilConcurrentTLRAccess.class, in = STRIPED64_CLASS)
    public static int advanceThreadLocalRandomProbe(JavaUtilConcurrentTLRAccess access, int probe) {
        return advanceProbe(probe);
    }
}
