package io.faultline.supervisor;

import io.faultline.supervisor.GuestClock.Deadline;

import java.util.function.LongConsumer;

/// A one-shot or periodic timer in virtual time, which backs a native guest's `alarm`, `setitimer`,
/// `timerfd` and POSIX timers.
final class IntervalTimer {
    private final Kernel kernel;
    private final LongConsumer expired;
    private Deadline next = Deadline.NEVER;
    private long interval;
    private Runnable cancel = () -> {};

    /// @param expired receives how many periods have ended
    IntervalTimer(Kernel kernel, LongConsumer expired) {
        this.kernel = kernel;
        this.expired = expired;
    }

    /// @param delay until it first expires; 0 to stop it
    /// @param period 0 if it expires only once
    void set(long delay, long period) {
        cancel();
        interval = period;
        if (delay != 0 && delay != InterceptedCall.FOREVER) {
            arm(kernel.clock().in(delay));
        }
    }

    private void arm(Deadline deadline) {
        next = deadline;
        cancel =
                kernel.scheduler()
                        .after(kernel.clock().remaining(deadline), () -> expire(deadline));
    }

    /// A paused host can miss several periods.
    private void expire(Deadline deadline) {
        if (deadline == next) {
            next = Deadline.NEVER;
            long periods = 1;
            if (interval != 0 && interval != InterceptedCall.FOREVER) {
                periods += Math.max(0, kernel.clock().monotonic() - deadline.nanos()) / interval;
                arm(new Deadline(false, deadline.nanos() + periods * interval));
            }
            expired.accept(periods);
        }
    }

    void cancel() {
        cancel.run();
        cancel = () -> {};
        next = Deadline.NEVER;
    }

    /// 0 if it is stopped.
    long remaining() {
        return next.isNever() ? 0 : Math.max(1, kernel.clock().remaining(next));
    }

    long interval() {
        return interval;
    }
}
