package sun.nio.ch;

import io.faultline.jdk.TimeSlice;

/// Charges a simulated thread CPU time for non-blocking system calls that find nothing ready.
///
/// Such a call takes about half a microsecond, far more than an iteration of a plain loop. Without
/// this charge, a loop that polls would make that many more calls per virtual second than on Linux.
final class EmptyPolls {

    /// The cost of one call in points of a [TimeSlice], which are worth 2 ns each.
    private static final int POINTS_PER_CALL = 250;

    private EmptyPolls() {}

    /// Shortens the thread's time slice. It is preempted in its own code, never inside the JDK.
    static void chargeCpuTime() {
        TimeSlice.resume(Math.max(0, TimeSlice.suspend() - POINTS_PER_CALL));
    }

    /// Charges for a call that has counted no events or bytes.
    ///
    /// @return `count`
    static int chargeIfNothingReady(int count) {
        if (count == 0) {
            chargeCpuTime();
        }
        return count;
    }
}
