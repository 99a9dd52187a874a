package io.faultline.supervisor;

import java.util.function.LongSupplier;

/// The processor time that one thread owes for the requests that it has read. The thread does this
/// work at once, unless a [WorkDeadline] defers it until the program has started its timer.
final class DeclaredWork {

    private final GuestThread thread;
    private WorkDeadline deadline = WorkDeadline.NONE;
    private long owedNanos;
    private boolean isDeferred;

    /// Ends the work in progress, and returns the nanoseconds that were left; else null.
    private LongSupplier job;

    DeclaredWork(GuestThread thread) {
        this.thread = thread;
    }

    WorkDeadline deadline() {
        return deadline;
    }

    void setDeadline(WorkDeadline deadline) {
        this.deadline = deadline;
    }

    void add(long nanos) {
        owedNanos += nanos;
    }

    boolean isOwed() {
        return owedNanos > 0;
    }

    /// Whether the thread must work before it continues.
    boolean isDue() {
        return isOwed() && !isDeferred;
    }

    boolean isRunning() {
        return job != null;
    }

    void defer() {
        isDeferred = true;
    }

    void makeDue() {
        isDeferred = false;
    }

    /// @param nextStep runs when the work has ended, and must call [#onEnded]
    void start(SimulatedHost host, Runnable nextStep) {
        thread.chargeCpuTime(owedNanos);
        job = host.scheduleAfterWork(owedNanos, nextStep);
        owedNanos = 0;
    }

    void onEnded() {
        job = null;
    }

    /// Lets the thread continue at once, and defers the rest of its work.
    void interrupt() {
        if (isRunning()) {
            owedNanos = job.getAsLong();
            thread.chargeCpuTime(-owedNanos);
            job = null;
        }
        defer();
    }

    /// Lets the thread continue at once, and discards the rest of its work.
    void cancel() {
        interrupt();
        owedNanos = 0;
        isDeferred = false;
    }
}
