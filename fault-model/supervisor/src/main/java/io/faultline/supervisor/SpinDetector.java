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
    private static final Duration FIRST_PROBE = Duration.ofMillis(20);

    /// About ten times the cost of a single step.
    private static final Duration COMPUTED_PER_STEP = Duration.ofNanos(250_000);

    private final Duration limit;

    /// The thread that runs its own code now, or null.
    private GuestThread running;

    private long runs;
    private long seenRun;
    private long watchedRun;
    private Duration usedBefore = Duration.ZERO;
    private Duration nextProbe = FIRST_PROBE;

    /// How long the thread had computed when its stop was requested.
    private Duration computed = Duration.ZERO;

    /// The longest cycle that was found on this host, in instructions.
    private int knownCycle;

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
            runs++;
            isAtLimit = false;
        }
        boolean probes = thread.spins > 0 && signal == 0;
        for (int pending = signal; ; pending = 0) {
            if (probes) {
                var probe = new SpinProbe(tracee);
                if (waits(thread, probe)) {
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
                tracee.restart(); // The pending stop must not disturb the call.
            } else if (!probes) {
                return Optional.of(stop);
            }
        }
    }

    private boolean waits(GuestThread thread, SpinProbe probe) {
        if (!thread.countingLoop.isEmpty()) {
            return probe.staysIn(thread.countingLoop);
        }
        if (probe.findCycle(longestCycle(thread))) {
            knownCycle = Math.max(knownCycle, probe.cycleLength());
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
    private synchronized int longestCycle(GuestThread thread) {
        return thread.spins > 0 || isAtLimit
                ? SpinProbe.LONGEST
                : Math.clamp(
                        computed.dividedBy(COMPUTED_PER_STEP),
                        Math.min(knownCycle + 1, SpinProbe.LONGEST),
                        SpinProbe.LONGEST);
    }

    /// A thread makes a system call. If it had given way in a loop with a counter, that loop has
    /// proved to wait, and will give way at its first probe from now on.
    static void leftLoop(GuestThread thread) {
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
        running = thread;
        return wasRequested;
    }

    /// Called periodically by the watchdog. Most runs are over before the next call, so only the
    /// second call in a run reads its processor time.
    synchronized void check() {
        if (runs != seenRun) {
            seenRun = runs;
        } else if (running != null) {
            ProcessHandle.of(running.process.leader.tid()).ifPresent(this::check);
        }
    }

    private void check(ProcessHandle process) {
        var total = process.info().totalCpuDuration().orElse(Duration.ZERO);
        if (runs != watchedRun) {
            watchedRun = runs;
            usedBefore = total;
            nextProbe = FIRST_PROBE;
        }
        var used = total.minus(usedBefore);
        boolean isOver = used.compareTo(limit) > 0;
        if (isAtLimit && used.compareTo(nextProbe) >= 0) {
            hasKilled = true;
            process.destroyForcibly();
        } else if (!isAtLimit && (isOver || used.compareTo(nextProbe) >= 0)) {
            isAtLimit = isOver;
            nextProbe = isOver ? used.plus(FIRST_PROBE) : used.multipliedBy(2);
            computed = used;
            isStopRequested = true;
            running.tracee.requestStop();
        }
    }

    synchronized boolean hasKilled() {
        return hasKilled;
    }

    Duration limit() {
        return limit;
    }
}
