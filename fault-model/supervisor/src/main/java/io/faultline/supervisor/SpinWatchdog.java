package io.faultline.supervisor;

import java.time.Duration;

/// Kills a guest that computes for too long without a system call. Other threads and virtual time
/// stand still meanwhile, so a loop that waits for them would never end.
///
/// It measures processor time, so that a loaded machine does not trip it.
final class SpinWatchdog {
    private final Duration limit;

    /// The real process that runs its own code now; 0 if none does.
    private volatile int running;

    private volatile long resumptions;
    private volatile boolean hasKilled;

    private long watched = -1;
    private Duration usedBefore = Duration.ZERO;

    SpinWatchdog(Duration limit) {
        this.limit = limit;
    }

    /// Only the tracer thread calls this.
    void resuming(int pid) {
        resumptions = resumptions + 1;
        running = pid;
    }

    void stopped() {
        running = 0;
    }

    /// Called now and then by the thread that waits for the tracer.
    void check() {
        long current = resumptions;
        int pid = running;
        if (pid != 0) {
            ProcessHandle.of(pid).ifPresent(process -> check(process, current));
        }
    }

    private void check(ProcessHandle process, long current) {
        var used = process.info().totalCpuDuration().orElse(Duration.ZERO);
        if (current != watched) {
            watched = current;
            usedBefore = used;
        } else if (used.minus(usedBefore).compareTo(limit) > 0) {
            hasKilled = true;
            process.destroyForcibly();
        }
    }

    boolean hasKilled() {
        return hasKilled;
    }

    Duration limit() {
        return limit;
    }
}
