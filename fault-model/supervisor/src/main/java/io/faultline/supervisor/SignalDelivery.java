package io.faultline.supervisor;

import io.faultline.linux.abi.Facility;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.ptrace.SharedPages;
import io.faultline.supervisor.ptrace.Tracee;

import java.util.List;
import java.util.Optional;

/// Delivers POSIX signals to native guest processes deterministically. The real kernel keeps their
/// masks and handlers and builds the signal frames, but delivers a signal only when the supervisor
/// resumes the thread that it has chosen.
final class SignalDelivery {
    static final int SIGKILL = 9;
    static final int SIGSEGV = 11;
    static final int SIGPIPE = 13;
    static final int SIGALRM = 14;
    static final int SIGCHLD = 17;
    static final int SIGXFSZ = 25;
    static final int LAST = 64;

    private static final int SIGCONT = 18;

    private static final int SIGTTOU = 22;
    private static final int SIGURG = 23;
    private static final int SIGWINCH = 28;

    private static final long IGNORED_BY_DEFAULT =
            PendingSignals.bit(SIGCHLD)
                    | PendingSignals.bit(SIGCONT)
                    | PendingSignals.bit(SIGURG)
                    | PendingSignals.bit(SIGWINCH);

    private final Kernel kernel;

    /// The signal sets in `/proc/PID/status`.
    private record RealState(long threadPending, long processPending, long ignored, long caught) {}

    SignalDelivery(Kernel kernel) {
        this.kernel = kernel;
    }

    /// Sends a signal to any thread of a process. Signal 0 does nothing.
    void send(GuestProcess process, SignalInfo signal) {
        send(process, process.threads, signal, false);
    }

    void send(GuestThread thread, SignalInfo signal) {
        send(thread.process, List.of(thread), signal, true);
    }

    private void send(
            GuestProcess process,
            List<GuestThread> candidates,
            SignalInfo signal,
            boolean isForThread) {
        int number = signal.number();
        if (number == 0 || process.hasExited()) {
            return;
        }
        if (number == SIGKILL && process.id == ProcessTable.INIT && signal.sender() != 0) {
            return; // Only the engine can kill the first process of a container.
        }
        if (number == SIGKILL) {
            kernel.processes().end(process, SIGKILL);
            return;
        }
        var taker =
                candidates.stream()
                        .filter(it -> (it.signalMask() & PendingSignals.bit(number)) == 0)
                        .findFirst();
        if (taker.isPresent() && !hasEffect(taker.get(), number)) {
            return;
        }
        int pid = process.leader.tid();
        if (taker.isPresent() || isForThread) {
            var thread = taker.orElse(candidates.getFirst());
            if (thread.pending.add(signal)) {
                kernel.real().call(SystemCall.TGKILL, pid, thread.tracee.tid(), number);
            }
        } else if (process.pending.add(signal)) {
            kernel.real().call(SystemCall.KILL, pid, number);
        }
        taker.filter(it ->
                        it.call != null
                                && it.call.isRetry()
                                && it.call.onSignal != InterceptedCall.OnSignal.WAIT)
                .ifPresent(kernel.scheduler()::wake);
        process.signalled.run();
        kernel.scheduler().recheck();
    }

    private boolean hasEffect(GuestThread thread, int number) {
        var state = realState(thread);
        long bit = PendingSignals.bit(number);
        if ((state.caught & bit) != 0) {
            return true;
        }
        if (((state.ignored | IGNORED_BY_DEFAULT) & bit) != 0
                || thread.process.id == ProcessTable.INIT) {
            return false;
        }
        if (number >= Tracee.SIGSTOP && number <= SIGTTOU) {
            kernel.refuse(Facility.JOB_CONTROL);
            return false;
        }
        return true;
    }

    /// Whether a process has set the action of a signal to `SIG_IGN`.
    boolean ignores(GuestProcess process, int number) {
        return (realState(process.threads.getFirst()).ignored & PendingSignals.bit(number)) != 0;
    }

    boolean hasDefaultAction(GuestThread thread, int number) {
        var state = realState(thread);
        return ((state.ignored | state.caught) & PendingSignals.bit(number)) == 0;
    }

    /// Sends a thread the signal that its own call has caused, such as `SIGPIPE`.
    void raise(GuestThread thread, int number) {
        send(thread, new SignalInfo(number, SignalInfo.SI_USER, thread.process.id, 0));
    }

    /// Whether a signal would be delivered if the thread returned from its call.
    boolean isDeliverable(GuestThread thread) {
        if (pending(thread) == 0 || (pending(thread) & ~thread.signalMask()) == 0) {
            return false;
        }
        var state = realState(thread); // Ignoring a signal discards it, without a stop.
        thread.pending.retain(state.threadPending);
        thread.process.pending.retain(state.processPending);
        return (pending(thread) & ~thread.signalMask()) != 0;
    }

    static long pending(GuestThread thread) {
        return thread.pending.mask() | thread.process.pending.mask();
    }

    /// Handles a thread's signal-delivery stop.
    ///
    /// @return the signal to deliver; 0 for one from outside the simulation
    int arrived(GuestThread thread, int number) {
        if (number == SIGSEGV) {
            kernel.segfaults().delivered(thread.process);
        }
        if (number == 0 || thread.tracee.signalCode() > 0) {
            return number; // The processor has raised it.
        }
        var signal = take(thread, number);
        if (signal == null
                || thread.process.id == ProcessTable.INIT && hasDefaultAction(thread, number)) {
            return 0;
        }
        thread.tracee.describeSignal(signal.encode());
        return number;
    }

    /// Takes a pending signal without delivering it, for `sigtimedwait` and `signalfd`.
    Optional<SignalInfo> accept(GuestThread thread, long wanted) {
        long pending = pending(thread) & wanted;
        if (pending == 0) {
            return Optional.empty();
        }
        int number = Long.numberOfTrailingZeros(pending) + 1;
        long set = SharedPages.SCRATCH;
        thread.tracee.memory().writeLongs(set, PendingSignals.bit(number), 0, 0);
        thread.tracee.execute(SystemCall.RT_SIGTIMEDWAIT, set, 0, set + Long.BYTES, Long.BYTES);
        return Optional.of(take(thread, number));
    }

    private static SignalInfo take(GuestThread thread, int number) {
        var signal = thread.pending.take(number);
        return signal == null ? thread.process.pending.take(number) : signal;
    }

    private RealState realState(GuestThread thread) {
        var status = kernel.real().readText("/proc/" + thread.tracee.tid() + "/status");
        return new RealState(
                field(status, "SigPnd"),
                field(status, "ShdPnd"),
                field(status, "SigIgn"),
                field(status, "SigCgt"));
    }

    private static long field(String status, String name) {
        int from = status.indexOf("\n" + name + ":\t") + name.length() + 3;
        return Long.parseUnsignedLong(status, from, status.indexOf('\n', from), 16);
    }
}
