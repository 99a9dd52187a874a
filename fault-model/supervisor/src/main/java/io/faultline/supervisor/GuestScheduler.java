package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.abi.Facility;
import io.faultline.supervisor.arch.InstructionSet.Trap;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.ptrace.ProcessorAffinity;
import io.faultline.supervisor.ptrace.PtraceStop;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The deterministic scheduler of a host's native threads. It runs one thread at a time, until the
/// thread blocks or is preempted at a system call by a seeded random choice. Each such step is a
/// simulation event; a blocked call is retried when its condition holds or its timeout expires.
final class GuestScheduler {
    /// The virtual time that a system call takes, and a read of the time stamp counter.
    private static final long CALL_NANOS = 1000;

    private static final long TIMESTAMP_NANOS = 25;

    /// The average number of stops after which a thread is preempted.
    private static final int PREEMPT_EVERY = 50;

    /// How long a spinning thread sleeps, in nanoseconds, and how often that time can double.
    private static final long SPIN_SLEEP = 250_000;

    private static final int MOST_DOUBLINGS = 8;

    /// After how many sleeps, about 10 s, a loop with a counter is taken to wait for nothing.
    private static final int MOST_COUNTING_SLEEPS = 164;

    private final Kernel kernel;
    private final UnaryOperator<Runnable> entry;
    private final SpinDetector spins;
    private final ProcessorAffinity affinity;

    /// The calls that are blocked, in the order in which they began to wait.
    private final Set<InterceptedCall> blocked = new LinkedHashSet<>();

    /// The scheduled steps, and the calls that wait for the disk.
    private int busy;

    private boolean isStopped;

    /// The real threads behind the steps.
    ///
    /// @param entry wraps kernel code, so that an event can run it
    record Tracing(UnaryOperator<Runnable> entry, SpinDetector spins, ProcessorAffinity affinity) {}

    GuestScheduler(Kernel kernel, Tracing tracing) {
        this.kernel = kernel;
        entry = tracing.entry;
        spins = tracing.spins;
        affinity = tracing.affinity;
    }

    /// No thread is scheduled from now on.
    void stop() {
        isStopped = true;
        blocked.forEach(GuestScheduler::cancelTimer);
        blocked.clear();
    }

    /// Runs an action after some time on the guests' clock.
    ///
    /// @return cancels it
    Runnable after(long nanos, Runnable action) {
        return kernel.host().after(kernel.clock().lead() + nanos, entry.apply(action));
    }

    /// Schedules a thread's next step. A blocked thread retries its call.
    void wake(GuestThread thread) {
        schedule(thread, 0);
    }

    private void schedule(GuestThread thread, long delay) {
        if (thread.isScheduled || thread.isGone || isStopped) {
            return;
        }
        forget(thread);
        thread.isScheduled = true;
        busy++;
        if (thread.step == null) {
            thread.step = entry.apply(() -> step(thread));
        }
        var step = thread.step;
        if (thread.owedWork > 0) {
            thread.endWork = kernel.host().compute(thread.owedWork, step);
            thread.owedWork = 0;
        } else {
            kernel.host().schedule(kernel.clock().lead() + delay, step);
        }
    }

    /// Ends a thread's wait without waking it.
    void forget(GuestThread thread) {
        if (thread.call != null && blocked.remove(thread.call)) {
            cancelTimer(thread.call);
        }
        if (thread.endWork != null && !isStopped) {
            thread.endWork.run();
            thread.endWork = null;
        }
    }

    private static void cancelTimer(InterceptedCall call) {
        if (call.cancelTimer != null) {
            call.cancelTimer.run();
            call.cancelTimer = null;
        }
    }

    /// Ends a blocked call with a result.
    void complete(InterceptedCall call, long result) {
        call.result = OptionalLong.of(result);
        wake(call.thread);
    }

    /// Blocks a call until the disk has finished.
    ///
    /// @param start gets the callback for the disk's result
    /// @param finished receives that result, and must wake the thread
    long awaitDisk(InterceptedCall call, Consumer<IntConsumer> start, IntConsumer finished) {
        busy++;
        start.accept(result -> {
            busy--;
            finished.accept(result);
        });
        return call.await(null, InterceptedCall.OnSignal.WAIT);
    }

    /// Wakes the threads whose conditions now hold.
    void recheck() {
        wakeAll(call -> call.condition != null && call.condition.getAsBoolean());
    }

    void recheckRealtimeDeadlines() {
        wakeAll(call -> call.deadline.isRealtime());
    }

    private void wakeAll(Predicate<InterceptedCall> which) {
        var woken = new ArrayList<GuestThread>(0);
        for (var call : blocked) {
            if (which.test(call)) {
                woken.add(call.thread);
            }
        }
        woken.forEach(this::wake);
    }

    private void step(GuestThread thread) {
        thread.endWork = null;
        var delay =
                !thread.isGone && (thread.call == null || attempt(thread.call))
                        ? run(thread)
                        : OptionalLong.empty();
        thread.isScheduled = false;
        measure(thread.process);
        if (delay.isPresent()) {
            schedule(thread, delay.getAsLong());
        }
        busy--;
        if (busy == 0) {
            kernel.host().idle();
        }
    }

    /// @return the time until the thread's next step; empty if it has blocked or ended
    private OptionalLong run(GuestThread thread) {
        affinity.follow(thread.tracee);
        int signal = 0;
        while (true) {
            thread.owedWork = signal == 0 ? kernel.host().takeOwedWork() : 0;
            if (thread.owedWork > 0) {
                thread.charge(thread.owedWork);
                return OptionalLong.of(0);
            }
            var stopped = resume(thread, signal);
            if (stopped.isEmpty()) {
                return spun(thread);
            }
            var stop = stopped.get();
            thread.spins = 0;
            signal = 0;
            if (stop.isExit()) {
                died(thread, stop);
                return OptionalLong.empty();
            }
            if (stop.isIntercepted()) {
                if (kernel.segfaults().observe(thread)) {
                    continue;
                }
                SpinDetector.leftLoop(thread);
                if (!attempt(begin(thread))) {
                    return OptionalLong.empty();
                }
            } else {
                var trap =
                        stop.signal() == SignalDelivery.SIGSEGV
                                ? thread.tracee.emulateTrapped(kernel.clock().monotonic())
                                : Trap.NONE;
                if (trap == Trap.NONE) {
                    signal = kernel.signals().arrived(thread, stop.signal());
                    continue;
                }
                kernel.segfaults().restore(thread);
                if (trap == Trap.IDENTIFICATION) {
                    continue;
                }
                kernel.clock().advance(TIMESTAMP_NANOS);
            }
            if (Long.remainderUnsigned(kernel.host().schedulingRandom(), PREEMPT_EVERY) == 0) {
                return OptionalLong.of(0);
            }
        }
    }

    /// Reports the real processor time that a process of the program has used since the last call.
    void measure(GuestProcess process) {
        if (!process.hasExited() && process.side == null) {
            long total =
                    Math.max(process.measured, kernel.real().processorTime(process.leader.tid()));
            kernel.host().measured(total - process.measured);
            process.measured = total;
        }
    }

    /// Lets a thread that waits in a loop sleep.
    private OptionalLong spun(GuestThread thread) {
        if (!thread.countingLoop.isEmpty()) {
            if (thread.spins >= MOST_COUNTING_SLEEPS) {
                abortEndless(thread);
            }
            kernel.refuse(Facility.COUNTING_LOOPS);
        }
        long sleep = SPIN_SLEEP << Math.min(thread.spins++, MOST_DOUBLINGS);
        thread.charge(sleep);
        return OptionalLong.of(sleep);
    }

    private Optional<PtraceStop> resume(GuestThread thread, int signal) {
        kernel.clock().publish();
        var stop = spins.run(thread, signal);
        kernel.clock().collect();
        return stop;
    }

    /// The real kernel has ended the process, which a fatal signal makes it do.
    private void died(GuestThread thread, PtraceStop stop) {
        if (spins.hasKilled()) {
            abortEndless(thread);
            return;
        }
        int status = thread.tracee.exitStatus(stop);
        if (status == SignalDelivery.SIGKILL) {
            throw thread.tracee.killedOutside();
        }
        kernel.processes().end(thread.process, status & ProcessTable.SIGNAL_BITS);
    }

    private void abortEndless(GuestThread thread) {
        kernel.host()
                .abort(
                        "%s makes no progress: thread %s of %s (process %s) has computed for %s s without a system call, during which no other thread runs and virtual time stands still"
                                .formatted(
                                        kernel.host().name(),
                                        thread.id,
                                        thread.process.name(),
                                        thread.process.id,
                                        spins.limit().toSeconds()));
    }

    private InterceptedCall begin(GuestThread thread) {
        kernel.clock().advance(CALL_NANOS);
        thread.charge(CALL_NANOS);
        thread.call = new InterceptedCall(thread, kernel.clock());
        if (kernel.host().tracesCalls()) {
            thread.call.details = new ArrayList<>();
        }
        return thread.call;
    }

    /// @return whether the thread can continue
    private boolean attempt(InterceptedCall call) {
        var thread = call.thread;
        long result =
                call.result.isPresent() ? call.result.getAsLong() : kernel.calls().handle(call);
        if (result == InterceptedCall.BLOCKED && !thread.isGone) {
            if (call.onSignal == InterceptedCall.OnSignal.WAIT
                    || !kernel.signals().isDeliverable(thread)) {
                block(call);
                return false;
            }
            result = interrupt(call);
        }
        thread.call = null;
        call.release();
        if (call.details != null) {
            kernel.host().returned(call.traced(result == InterceptedCall.NO_RETURN ? 0 : result));
        }
        if (result != InterceptedCall.NO_RETURN && !thread.isGone) {
            thread.tracee.finish(result);
        }
        return !thread.isGone;
    }

    private void block(InterceptedCall call) {
        blocked.add(call);
        if (!call.deadline.isNever()) {
            var clock = kernel.clock();
            call.cancelTimer =
                    kernel.host()
                            .after(
                                    clock.lead() + clock.remaining(call.deadline),
                                    () -> expire(call));
        }
    }

    private void expire(InterceptedCall call) {
        if (blocked.remove(call)) {
            call.cancelTimer = null;
            wake(call.thread);
        }
    }

    private long interrupt(InterceptedCall call) {
        call.whenInterrupted.run();
        if (call.progress > 0) {
            return call.progress;
        }
        if (call.maskAddress != 0) {
            // It returns at once, and leaves Linux to restore the mask after the handler.
            call.thread.tracee.execute(SystemCall.RT_SIGSUSPEND, call.maskAddress, Long.BYTES);
        } else if (call.onSignal == InterceptedCall.OnSignal.RESTART) {
            call.thread.tracee.interrupt();
            return InterceptedCall.NO_RETURN;
        }
        return -Errno.EINTR;
    }
}
