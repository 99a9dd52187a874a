package io.faultline.jdk;

/// How long a thread may go on before others have their turn.
///
/// A thread that waits for others without saying so, in a loop, would keep them from running for
/// ever. So programs come by here whenever a loop of theirs begins anew, and after a while that
/// takes time and interrupts them. The longer a thread has not waited, the longer the interruption:
/// it then costs little to wait like that for long, and hardly makes anything later that is work
/// indeed.
public final class TimeSlice {

    /// How many loops may begin anew before the thread is interrupted.
    private static final int POINTS = 10_000;

    /// The slice while a class is loaded. It is finite so that a loader that spins is preempted.
    private static final int SUSPENDED = 100_000_000;

    /// How long that took.
    private static final long WORK = 20_000;

    private static final long SHORTEST = 1_000;
    private static final long LONGEST = 1_000_000;
    private static final int SHARE = 16;

    /// One thread runs at a time, so one count is enough.
    private static int left = POINTS;

    private static long begun;

    private TimeSlice() {}

    /// A thread goes on.
    ///
    /// @param since when it waited last
    static void begin(long since) {
        begun = since;
        left = POINTS;
    }

    /// When the running thread waited last.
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

    /// Lets others have their turn.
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
