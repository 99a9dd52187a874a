package io.faultline.jdk;

/// Preempts a simulated thread that loops without blocking, so that a busy-wait cannot starve other
/// threads or stop virtual time.
///
/// Instrumented code calls [#point] at each backward branch. After a fixed number of calls, the
/// thread is charged CPU time and paused. The pause grows with the time since the thread last
/// blocked, so long busy-waits are cheap to simulate and real work is barely delayed.
public final class TimeSlice {

    /// The number of backward branches in one slice.
    private static final int POINTS = 10_000;

    /// The slice while a class is loaded. It is finite so that a loader that spins is preempted.
    private static final int SUSPENDED = 100_000_000;

    /// The CPU time charged for one slice, in nanoseconds.
    private static final long WORK = 20_000;

    private static final long SHORTEST = 1_000;
    private static final long LONGEST = 1_000_000;
    private static final int SHARE = 16;

    /// One thread runs at a time, so one count is enough.
    private static int left = POINTS;

    private static long begun;

    private TimeSlice() {}

    /// Starts a new slice when a thread resumes.
    ///
    /// @param since when the thread last blocked
    static void begin(long since) {
        begun = since;
        left = POINTS;
    }

    /// When the running thread last blocked.
    static long begun() {
        return begun;
    }

    /// Called at each backward branch of a program.
    public static void point() {
        if (--left < 0) {
            end();
        }
    }

    /// Stops counting while a class is loaded.
    ///
    /// @return the rest of the slice, for [#resume]
    public static int suspend() {
        int rest = left;
        left = SUSPENDED;
        return rest;
    }

    /// Continues the slice where [#suspend] stopped it.
    public static void resume(int rest) {
        left = rest;
    }

    /// Whether the running thread is loading a class.
    static boolean isSuspended() {
        return left > POINTS;
    }

    private static void end() {
        left = POINTS;
        var jvm = ProgramThreads.jvm();
        if (jvm != null) {
            jvm.work(WORK);
            interrupt(jvm, false);
        }
    }

    /// Pauses the calling thread so that others can run.
    private static void interrupt(SimulatedJvm jvm, boolean isAskedFor) {
        jvm.interrupt(Math.clamp((jvm.nanoTime() - begun) / SHARE, SHORTEST, LONGEST), isAskedFor);
    }

    @InPlaceOf(value = Thread.class, in = InPlaceOf.PROGRAMS)
    public static void onSpinWait() {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            Thread.onSpinWait();
        } else {
            interrupt(jvm, true);
        }
    }

    @InPlaceOf(value = Thread.class, member = "yield", in = InPlaceOf.PROGRAMS)
    public static void giveWay() {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            Thread.yield();
        } else {
            interrupt(jvm, true);
        }
    }
}
