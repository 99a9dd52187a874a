package io.faultline.jdk;

import jdk.internal.misc.VM;

/// The clock of the machine, in the place of that of the JVM.
public final class Clocks {

    private static final long SECOND = 1_000_000_000;

    /// What it takes to read a clock, in nanoseconds. A loop that waits for the clock would not end
    /// if it took no time.
    static final long READING = 25;

    private Clocks() {}

    @InPlaceOf(System.class)
    public static long nanoTime() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? System.nanoTime() : jvm.nanoTime();
    }

    @InPlaceOf(System.class)
    public static long currentTimeMillis() {
        var jvm = ProgramThreads.jvm();
        return jvm == null
                ? System.currentTimeMillis()
                : Math.floorDiv(jvm.epochNanos(), SECOND / 1000);
    }

    /// From which the JDK makes the order of `Set.of` and `Map.of`, once for the whole JVM.
    @InPlaceOf(value = System.class, member = "nanoTime", in = "java.util.ImmutableCollections")
    public static long salt() {
        return 1;
    }

    /// Below `Instant.now()`.
    @InPlaceOf(VM.class)
    public static long getNanoTimeAdjustment(long second) {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? VM.getNanoTimeAdjustment(second) : jvm.epochNanos() - second * SECOND;
    }

    @InPlaceOf(value = System.class, member = "nanoTime", in = InPlaceOf.PROGRAMS)
    public static long readNanoTime() {
        work();
        return nanoTime();
    }

    @InPlaceOf(value = System.class, member = "currentTimeMillis", in = InPlaceOf.PROGRAMS)
    public static long readMillis() {
        work();
        return currentTimeMillis();
    }

    private static void work() {
        var jvm = ProgramThreads.jvm();
        if (jvm != null) {
            jvm.read();
        }
    }
}
