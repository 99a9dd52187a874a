package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.GuestClock.Deadline;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.util.Optional;

/// The simulated kernel's handlers for POSIX timers (`timer_create(2)`). A CPU-time timer never
/// expires, because computation takes no virtual time.
record TimerCalls(Kernel kernel) {

    private static final int SIGEV_NONE = 1;
    private static final int SIGEV_THREAD_ID = 4;
    private static final int EVENT_SIZE = 20;
    private static final int TIMER_ABSTIME = 1;
    private static final int TIME_SIZE = 16;

    /// @param clock the id of its clock
    record PosixTimer(int clock, IntervalTimer timer) {}

    long create(InterceptedCall call) {
        var process = call.process;
        int id = process.timers.isEmpty() ? 0 : process.timers.lastKey() + 1;
        var event =
                call.arg(1) == 0
                        ? Abi.struct(EVENT_SIZE).putLong(id).putInt(SignalDelivery.SIGALRM)
                        : call.memory.struct(call.arg(1), EVENT_SIZE);
        int notification = event.getInt(12);
        var signal =
                new SignalInfo(
                        notification == SIGEV_NONE ? 0 : event.getInt(8),
                        SignalInfo.SI_TIMER,
                        id,
                        event.getLong(0));
        var thread =
                Optional.of(event.getInt(16))
                        .filter(_ -> notification == SIGEV_THREAD_ID)
                        .map(kernel.processes()::thread);
        process.timers.put(
                id,
                new PosixTimer(
                        call.intArg(0),
                        new IntervalTimer(
                                kernel,
                                _ -> {
                                    if (thread.isEmpty()) {
                                        kernel.signals().send(process, signal);
                                    } else if (!thread.get().isGone) {
                                        kernel.signals().send(thread.get(), signal);
                                    }
                                })));
        call.memory.writeInt(call.arg(2), id);
        return 0;
    }

    long set(InterceptedCall call) {
        var timer = timer(call);
        long delay = call.timespec(call.arg(2) + TIME_SIZE);
        if (delay != 0 && delay != InterceptedCall.FOREVER && call.hasFlag(1, TIMER_ABSTIME)) {
            delay =
                    Math.max(
                            1,
                            kernel.clock()
                                    .remaining(
                                            new Deadline(
                                                    TimeCalls.isRealtime(timer.clock), delay)));
        }
        get(call, call.arg(3));
        timer.timer.set(
                TimeCalls.isProcessorTime(timer.clock) ? 0 : delay, call.timespec(call.arg(2)));
        return 0;
    }

    long get(InterceptedCall call, long result) {
        var timer = timer(call).timer;
        if (result != 0) {
            call.writeTimespec(result, timer.interval());
            call.writeTimespec(result + TIME_SIZE, timer.remaining());
        }
        return 0;
    }

    long delete(InterceptedCall call) {
        timer(call).timer.cancel();
        call.process.timers.remove(call.intArg(0));
        return 0;
    }

    private static PosixTimer timer(InterceptedCall call) {
        var timer = call.process.timers.get(call.intArg(0));
        ErrnoException.failIf(timer == null, Errno.EINVAL);
        return timer;
    }
}
