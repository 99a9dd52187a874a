package io.faultline.supervisor;

import io.faultline.supervisor.ptrace.PtraceStop;
import io.faultline.supervisor.ptrace.SpinProbe;
import io.faultline.supervisor.ptrace.Tracee;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// Detects native guest threads that busy-wait without making a system call. While a thread runs
/// its own code, other threads and virtual time are paused, so a loop that waits for them would
/// never end.
///
/// A thread that computes for long is interrupted and examined by a [SpinProbe]. If that finds no
/// cycle before the limit, the thread may be in a loop that counts while it waits, so it gives way
/// once. Otherwise the process is killed. Both thresholds are in CPU time, so the load on the
/// machine makes no difference.
final class SpinDetector {
    /// Linux counts in ticks of 10 ms, so this is the least that proves that the thread has run.
    private static final Duration FIRST_PROBE_DELAY = Duration.ofMillis(20);

    /// About ten times the cost of a single step.
    private static final Duration CPU_TIME_PER_STEP = Duration.ofNanos(250_000);

    private final Duration limit;

    /// The thread that runs its own code now, or null.
    private GuestThread runningThread;

    private long runCount;
    private long lastSeenRun;
    private long watchedRun;
    private Duration cpuTimeBaseline = Duration.ZERO;
    private Duration nextProbe = FIRST_PROBE_DELAY;

    /// How long the thread had computed when its stop was requested.
    private Duration cpuTimeAtStop = Duration.ZERO;

    /// The longest cycle that was found on this host, in instructions.
    private int longestKnownCycle;

    private boolean isStopRequested;
    private boolean isAtLimit;
    private boolean hasKilled;

    SpinDetector(Duration limit) {
        this.limit = limit;
    }

    /// Runs a thread until it stops.
    ///
    /// @param signal to deliver; 0 for none
    /// @return empty if it is in a loop that only another thread or a signal can end
    Optional<PtraceStop> run(GuestThread thread, int signal) {
        var tracee = thread.tracee;
        synchronized (this) {
            runCount++;
            isAtLimit = false;
        }
        boolean probes = thread.consecutiveSpins > 0 && signal == 0;
        for (int pending = signal; ; pending = 0) {
            if (probes) {
                var probe = new SpinProbe(tracee);
                if (isBusyWaiting(thread, probe)) {
                    return Optional.empty();
                }
                if (probe.stop().isPresent()) {
                    return probe.stop();
                }
            }
            setRunning(thread);
            var stop = tracee.resume(pending);
            boolean wasRequested = setRunning(null);
            probes = stop.signal() == Tracee.SIGSTOP;
            if (wasRequested && stop.isIntercepted()) {
                tracee.restartCall(); // The pending stop must not disturb the call.
            } else if (!probes) {
                return Optional.of(stop);
            }
        }
    }

    private boolean isBusyWaiting(GuestThread thread, SpinProbe probe) {
        if (!thread.countingLoop.isEmpty()) {
            return probe.staysIn(thread.countingLoop);
        }
        if (probe.findCycle(maxCycleToProbe(thread))) {
            longestKnownCycle = Math.max(longestKnownCycle, probe.cycleLength());
            return true;
        }
        thread.countingLoop =
                thread.process.waitingLoops.stream()
                        .filter(probe::staysIn)
                        .findFirst()
                        .orElseGet(() -> isAtLimit() ? probe.findLoop() : Set.of());
        return !thread.countingLoop.isEmpty();
    }

    /// Single steps are slow, so a probe gets a tenth of the time that the thread has computed for.
    /// A longer cycle is found by a later probe, which makes no difference to the run.
    private synchronized int maxCycleToProbe(GuestThread thread) {
        return thread.consecutiveSpins > 0 || isAtLimit
                ? SpinProbe.MAX_CYCLE_LENGTH
                : Math.clamp(
                        cpuTimeAtStop.dividedBy(CPU_TIME_PER_STEP),
                        Math.min(longestKnownCycle + 1, SpinProbe.MAX_CYCLE_LENGTH),
                        SpinProbe.MAX_CYCLE_LENGTH);
    }

    /// A thread makes a system call. If it had given way in a loop with a counter, that loop has
    /// proved to wait, and will give way at its first probe from now on.
    static void onSystemCall(GuestThread thread) {
        if (!thread.countingLoop.isEmpty()
                && !thread.process.waitingLoops.contains(thread.countingLoop)) {
            thread.process.waitingLoops.add(thread.countingLoop);
        }
        thread.countingLoop = Set.of();
    }

    private synchronized boolean isAtLimit() {
        return isAtLimit;
    }

    /// @return whether a stop was requested since the last call
    private synchronized boolean setRunning(GuestThread thread) {
        boolean wasRequested = isStopRequested;
        isStopRequested = false;
        runningThread = thread;
        return wasRequested;
    }

    /// Called periodically by the watchdog. Most runs are over before the next call, so only the
    /// second call in a run reads its processor time.
    synchronized void check() {
        if (runCount != lastSeenRun) {
            lastSeenRun = runCount;
        } else if (runningThread != null) {
            ProcessHandle.of(runningThread.process.leader.tid()).ifPresent(this::check);
        }
    }

    private void check(ProcessHandle process) {
        var total = process.info().totalCpuDuration().orElse(Duration.ZERO);
        if (runCount != watchedRun) {
            watchedRun = runCount;
            cpuTimeBaseline = total;
            nextProbe = FIRST_PROBE_DELAY;
        }
        var used = total.minus(cpuTimeBaseline);
        boolean isOver = used.compareTo(limit) > 0;
        if (isAtLimit && used.compareTo(nextProbe) >= 0) {
            hasKilled = true;
            process.destroyForcibly();
        } else if (!isAtLimit && (isOver || used.compareTo(nextProbe) >= 0)) {
            isAtLimit = isOver;
            nextProbe = isOver ? used.plus(FIRST_PROBE_DELAY) : used.multipliedBy(2);
            cpuTimeAtStop = used;
            isStopRequested = true;
            runningThread.tracee.requestStop();
        }
    }

    synchronized boolean hasKilled() {
        return hasKilled;
    }

    Duration limit() {
        return limit;
    }
}
