package io.faultline.supervisor;

import io.faultline.supervisor.ptrace.SharedPages;

import java.util.LinkedHashSet;
import java.util.Set;

/// The virtual monotonic and real-time clocks of a host, as its native guest processes read them.
/// System calls and clock reads cost a little virtual time, so within a step these clocks run ahead
/// of the simulation, which catches up before the next step.
final class GuestClock {
    static final long NANOS_PER_SECOND = 1_000_000_000;

    /// How often a thread may read the clock without a system call before others run.
    static final int CLOCK_READ_BUDGET = 1000;

    /// How often it may lock a mutex likewise. A loop that polls under a mutex makes no system
    /// call.
    private static final int MUTEX_LOCK_BUDGET = 10_000;

    private final Set<IntervalTimer> realtimeTimers = new LinkedHashSet<>();
    private final SimulatedHost host;
    private final SharedPages sharedPages;
    private long monotonicNanos;
    private long realtimeOffsetNanos;
    private int lastReadBudget;

    /// A time on one of the two clocks, in nanoseconds.
    record Deadline(boolean isRealtime, long nanos) {
        static final Deadline NEVER = new Deadline(false, Long.MAX_VALUE);

        boolean isNever() {
            return nanos == Long.MAX_VALUE;
        }
    }

    GuestClock(SimulatedHost host, SharedPages sharedPages) {
        this.host = host;
        this.sharedPages = sharedPages;
        catchUpWithHost();
    }

    void catchUpWithHost() {
        long now = host.nanoTime();
        monotonicNanos = Math.max(monotonicNanos, now);
        realtimeOffsetNanos = host.epochNanos() - now;
    }

    /// Writes the time to the shared page, before a guest runs its own code.
    void writeToSharedPage(WorkDeadline deadline) {
        lastReadBudget = deadline.clockReadBudget();
        sharedPages.setClock(
                monotonicNanos,
                realtimeOffsetNanos - deadline.clockLagNanos(),
                lastReadBudget,
                MUTEX_LOCK_BUDGET);
    }

    /// How often the guest that has just stopped read the clock since its previous stop.
    long readsInLastRun() {
        return lastReadBudget - sharedPages.remainingClockReads();
    }

    /// Reads the time back from the shared page, after the guest has stopped.
    void readFromSharedPage() {
        monotonicNanos = Math.max(monotonicNanos, sharedPages.clock());
    }

    /// The timers that wait for a time on the real-time clock.
    Set<IntervalTimer> realtimeTimers() {
        return realtimeTimers;
    }

    void advance(long nanos) {
        monotonicNanos += nanos;
    }

    long monotonicNanos() {
        return monotonicNanos;
    }

    long realtimeNanos() {
        return monotonicNanos + realtimeOffsetNanos;
    }

    /// How far it is ahead of the simulation.
    long nanosAhead() {
        return Math.max(0, monotonicNanos - host.nanoTime());
    }

    /// @param nanos [Long#MAX_VALUE] for never
    Deadline in(long nanos) {
        return nanos > Long.MAX_VALUE - monotonicNanos
                ? Deadline.NEVER
                : new Deadline(false, monotonicNanos + nanos);
    }

    /// The time until a deadline; 0 if it has passed.
    long nanosUntil(Deadline deadline) {
        return Math.max(
                0, deadline.nanos - (deadline.isRealtime ? realtimeNanos() : monotonicNanos));
    }
}
