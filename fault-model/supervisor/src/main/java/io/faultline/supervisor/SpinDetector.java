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

    private final Duration cpuTimeLimit;

    /// The thread that runs its own code now, or null.
    private GuestThread runningThread;

    private long runCount;
    private long lastSeenRun;
    private long watchedRunNumber;
    private Duration cpuTimeBaseline = Duration.ZERO;
    private Duration nextProbeCpuTime = FIRST_PROBE_DELAY;

    /// How long the thread had computed when its stop was requested.
    private Duration cpuTimeAtStop = Duration.ZERO;

    /// The longest cycle that was found on this host, in instructions.
    private int longestKnownCycle;

    private boolean isStopRequested;
    private boolean hasReachedCpuLimit;
    private boolean hasKilledProcess;

    SpinDetector(Duration cpuTimeLimit) {
        this.cpuTimeLimit = cpuTimeLimit;
    }

    /// Runs a thread until it stops.
    ///
    /// @param signal to deliver; 0 for none
    /// @return empty if it is in a loop that only another thread or a signal can end
    Optional<PtraceStop> run(GuestThread thread, int signal) {
        var tracee = thread.tracee;
        synchronized (this) {
            runCount++;
            hasReachedCpuLimit = false;
        }
        boolean probes = thread.consecutiveSpins > 0 && signal == 0;
        for (int pending = signal; ; pending = 0) {
            if (probes) {
                var probe = new SpinProbe(tracee);
                if (isBusyWaiting(thread, probe)) {
                    return Optional.empty();
                }
                if (probe.terminatingStop().isPresent()) {
                    return probe.terminatingStop();
                }
            }
            setRunningThread(thread);
            var stop = tracee.resume(pending);
            boolean wasRequested = setRunningThread(null);
            probes = stop.signal() == Tracee.SIGSTOP;
            if (wasRequested && stop.isSeccompStop()) {
                tracee.restartCall(); // The pending stop must not disturb the call.
            } else if (!probes) {
                return Optional.of(stop);
            }
        }
    }

    private boolean isBusyWaiting(GuestThread thread, SpinProbe probe) {
        if (!thread.countingLoopAddresses.isEmpty()) {
            return probe.staysIn(thread.countingLoopAddresses);
        }
        if (probe.detectBusyWait(maxCycleToProbe(thread))) {
            longestKnownCycle = Math.max(longestKnownCycle, probe.cycleLength());
            return true;
        }
        thread.countingLoopAddresses =
                thread.process.knownBusyWaitLoops.stream()
                        .filter(probe::staysIn)
                        .findFirst()
                        .orElseGet(
                                () -> hasReachedCpuLimit() ? probe.findLoopAddresses() : Set.of());
        return !thread.countingLoopAddresses.isEmpty();
    }

    /// Single steps are slow, so a probe gets a tenth of the time that the thread has computed for.
    /// A longer cycle is found by a later probe, which makes no difference to the run.
    private synchronized int maxCycleToProbe(GuestThread thread) {
        return thread.consecutiveSpins > 0 || hasReachedCpuLimit
                ? SpinProbe.MAX_CYCLE_LENGTH
                : Math.clamp(
                        cpuTimeAtStop.dividedBy(CPU_TIME_PER_STEP),
                        Math.min(longestKnownCycle + 1, SpinProbe.MAX_CYCLE_LENGTH),
                        SpinProbe.MAX_CYCLE_LENGTH);
    }

    /// A thread makes a system call. If it had given way in a loop with a counter, that loop has
    /// proved to wait, and will give way at its first probe from now on.
    static void onSystemCall(GuestThread thread) {
        if (!thread.countingLoopAddresses.isEmpty()
                && !thread.process.knownBusyWaitLoops.contains(thread.countingLoopAddresses)) {
            thread.process.knownBusyWaitLoops.add(thread.countingLoopAddresses);
        }
        thread.countingLoopAddresses = Set.of();
    }

    private synchronized boolean hasReachedCpuLimit() {
        return hasReachedCpuLimit;
    }

    /// @return whether a stop was requested since the last call
    private synchronized boolean setRunningThread(GuestThread thread) {
        boolean wasRequested = isStopRequested;
        isStopRequested = false;
        runningThread = thread;
        return wasRequested;
    }

    /// Called periodically by the watchdog. Most runs are over before the next call, so only the
    /// second call in a run reads its processor time.
    synchronized void checkCpuTime() {
        if (runCount != lastSeenRun) {
            lastSeenRun = runCount;
        } else if (runningThread != null) {
            ProcessHandle.of(runningThread.process.leaderTracee.tid())
                    .ifPresent(this::checkCpuTime);
        }
    }

    private void checkCpuTime(ProcessHandle process) {
        var total = process.info().totalCpuDuration().orElse(Duration.ZERO);
        if (runCount != watchedRunNumber) {
            watchedRunNumber = runCount;
            cpuTimeBaseline = total;
            nextProbeCpuTime = FIRST_PROBE_DELAY;
        }
        var used = total.minus(cpuTimeBaseline);
        boolean isOver = used.compareTo(cpuTimeLimit) > 0;
        if (hasReachedCpuLimit && used.compareTo(nextProbeCpuTime) >= 0) {
            hasKilledProcess = true;
            process.destroyForcibly();
        } else if (!hasReachedCpuLimit && (isOver || used.compareTo(nextProbeCpuTime) >= 0)) {
            hasReachedCpuLimit = isOver;
            nextProbeCpuTime = isOver ? used.plus(FIRST_PROBE_DELAY) : used.multipliedBy(2);
            cpuTimeAtStop = used;
            isStopRequested = true;
            runningThread.tracee.requestStop();
        }
    }

    synchronized boolean hasKilledProcess() {
        return hasKilledProcess;
    }

    Duration cpuTimeLimit() {
        return cpuTimeLimit;
    }
}
