package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.GuestClock.Deadline;
import io.faultline.supervisor.arch.Abi;

import java.util.List;
import java.util.Optional;

/// The simulated kernel's handlers for timers: `alarm`, `setitimer`, `timerfd` and POSIX timers.
record TimerCalls(Kernel kernel, TimeCalls clocks) {
    private static final int SIGEV_NONE = 1;
    private static final int SIGEV_THREAD_ID = 4;
    private static final int SIGEVENT_SIZE = 20;
    private static final int TIME_SIZE = 16;
    private static final int ITIMER_REAL = 0;

    /// The signals of `ITIMER_REAL`, `ITIMER_VIRTUAL` and `ITIMER_PROF`.
    private static final List<Integer> ITIMER_SIGNALS = List.of(SignalDelivery.SIGALRM, 26, 27);

    record PosixTimer(boolean isRealtime, IntervalTimer timer) {}

    private IntervalTimer intervalTimer(GuestProcess process, int which) {
        ErrnoException.failIf(which < 0 || which >= ITIMER_SIGNALS.size(), Errno.EINVAL);
        return process.intervalTimers.computeIfAbsent(
                which,
                _ ->
                        new IntervalTimer(
                                kernel,
                                Optional.of(process.cpu).filter(_ -> which != ITIMER_REAL),
                                _ ->
                                        kernel.signals()
                                                .send(
                                                        process,
                                                        SignalInfo.fromKernel(
                                                                ITIMER_SIGNALS.get(which)))));
    }

    long alarm(InterceptedCall call) {
        var timer = intervalTimer(call.process, ITIMER_REAL);
        long remaining = Math.ceilDiv(timer.remaining(), GuestClock.SECOND);
        timer.set(Integer.toUnsignedLong(call.intArg(0)) * GuestClock.SECOND, 0);
        return remaining;
    }

    long setitimer(InterceptedCall call) {
        long delay = call.arg(1) == 0 ? 0 : call.readTimeval(call.arg(1) + TIME_SIZE);
        long period = delay == 0 ? 0 : call.readTimeval(call.arg(1));
        getitimer(call, call.arg(2));
        intervalTimer(call.process, call.intArg(0)).set(delay, period);
        return 0;
    }

    long getitimer(InterceptedCall call, long result) {
        var timer = intervalTimer(call.process, call.intArg(0));
        if (result != 0) {
            call.writeTimeval(result, timer.interval());
            call.writeTimeval(result + TIME_SIZE, timer.remaining());
        }
        return 0;
    }

    long timerfdCreate(InterceptedCall call) {
        ErrnoException.failIf(clocks.processorTime(call, call.intArg(0)).isPresent(), Errno.EINVAL);
        return call.process.descriptors.add(
                new TimerFile(
                        kernel,
                        TimeCalls.isRealtime(call.intArg(0)),
                        DescriptorCalls.creationFlags(call.intArg(1))),
                call.arg(1));
    }

    long timerfdSettime(InterceptedCall call) {
        var file = call.description(0, TimerFile.class, Errno.EINVAL);
        setTimer(call, file.timer, file.isRealtime);
        file.restart(Flag.TFD_TIMER_CANCEL_ON_SET.isIn(call.arg(1)));
        return 0;
    }

    long timerfdGettime(InterceptedCall call) {
        return writeTimerValue(
                call, call.description(0, TimerFile.class, Errno.EINVAL).timer, call.arg(1));
    }

    long timerCreate(InterceptedCall call) {
        var process = call.process;
        int id = process.posixTimers.isEmpty() ? 0 : process.posixTimers.lastKey() + 1;
        var event =
                call.arg(1) == 0
                        ? Abi.struct(SIGEVENT_SIZE).putLong(id).putInt(SignalDelivery.SIGALRM)
                        : call.memory.readStruct(call.arg(1), SIGEVENT_SIZE);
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
        var timer =
                new IntervalTimer(
                        kernel,
                        clocks.processorTime(call, call.intArg(0)),
                        _ -> {
                            if (thread.isEmpty()) {
                                kernel.signals().send(process, signal);
                            } else if (!thread.get().hasExited) {
                                kernel.signals().send(thread.get(), signal);
                            }
                        });
        process.posixTimers.put(id, new PosixTimer(TimeCalls.isRealtime(call.intArg(0)), timer));
        call.memory.writeInt(call.arg(2), id);
        return 0;
    }

    long setTimer(InterceptedCall call) {
        var timer = posixTimer(call);
        setTimer(call, timer.timer, timer.isRealtime);
        return 0;
    }

    /// `timer_settime` and `timerfd_settime` have the same arguments.
    private void setTimer(InterceptedCall call, IntervalTimer timer, boolean isRealtime) {
        int flags = kernel.requireSupportedFlags(Flag.Group.TIMER, call.intArg(1));
        long time = call.readTimespec(call.arg(2) + TIME_SIZE);
        long period = call.readTimespec(call.arg(2));
        writeTimerValue(call, timer, call.arg(3));
        if (time != 0 && Flag.TIMER_ABSTIME.isIn(flags)) {
            timer.setAt(new Deadline(isRealtime, time), period);
        } else {
            timer.set(time, period);
        }
    }

    long get(InterceptedCall call) {
        return writeTimerValue(call, posixTimer(call).timer, call.arg(1));
    }

    private static long writeTimerValue(InterceptedCall call, IntervalTimer timer, long result) {
        if (result != 0) {
            call.writeTimespec(result, timer.interval());
            call.writeTimespec(result + TIME_SIZE, timer.remaining());
        }
        return 0;
    }

    long timerGetoverrun(InterceptedCall call) {
        posixTimer(call);
        return 0;
    }

    long timerDelete(InterceptedCall call) {
        posixTimer(call).timer.cancel();
        call.process.posixTimers.remove(call.intArg(0));
        return 0;
    }

    private static PosixTimer posixTimer(InterceptedCall call) {
        var timer = call.process.posixTimers.get(call.intArg(0));
        ErrnoException.failIf(timer == null, Errno.EINVAL);
        return timer;
    }
}
