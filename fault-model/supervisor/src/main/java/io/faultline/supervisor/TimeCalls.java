package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.GuestClock.Deadline;
import io.faultline.supervisor.file.EventCounter;

/// The simulated kernel's handlers for clocks, sleeps and timers, such as `clock_gettime`,
/// `nanosleep`, `alarm` and `timerfd_create`. All use virtual time.
record TimeCalls(Kernel kernel) {
    private static final int CLOCK_REALTIME = 0;
    private static final int CLOCK_PROCESS_CPUTIME_ID = 2;
    private static final int CLOCK_THREAD_CPUTIME_ID = 3;
    private static final int CLOCK_REALTIME_COARSE = 5;
    private static final int CLOCK_TAI = 11;
    private static final int TIMER_ABSTIME = 1;
    private static final int RUSAGE_SIZE = 144;
    private static final int TIME_SIZE = 16;
    static final long CLOCK_TICK = 10_000_000;

    /// How long a thread sleeps in `sched_yield`, and when it polls the clock.
    private static final long YIELD = 10_000;

    private static final long SPIN = 1_000_000;

    /// A `timerfd_create(2)` descriptor.
    private static final class TimerFile extends EventCounter {
        private final IntervalTimer timer;
        private final boolean followsRealtime;

        TimerFile(Kernel kernel, boolean isRealtime, int flags) {
            super(0, false, flags, kernel.scheduler()::recheck);
            followsRealtime = isRealtime;
            timer = new IntervalTimer(kernel, this::add);
        }

        Deadline at(long time) {
            return new Deadline(followsRealtime, time);
        }

        @Override
        public int ready() {
            return super.ready() & IN;
        }

        @Override
        protected void closed() {
            timer.cancel();
        }
    }

    static boolean isProcessorTime(int clock) {
        return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
    }

    static boolean isRealtime(int clock) {
        return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
    }

    long clockGettime(InterceptedCall call) {
        int clock = call.intArg(0);
        long time = kernel.clock().monotonic();
        if (isRealtime(clock)) {
            time = kernel.clock().realtime();
        } else if (clock == CLOCK_THREAD_CPUTIME_ID || clock < 0) {
            time = call.thread.cpuNanos;
        } else if (clock == CLOCK_PROCESS_CPUTIME_ID) {
            time = call.process.cpuNanos;
        }
        call.writeTimespec(call.arg(1), time);
        return 0;
    }

    long clockGetres(InterceptedCall call) {
        call.writeTimespec(call.arg(1), 1);
        return 0;
    }

    long gettimeofday(InterceptedCall call) {
        call.writeTimeval(call.arg(0), kernel.clock().realtime());
        call.memory.writeLongs(call.arg(1), 0);
        return 0;
    }

    long time(InterceptedCall call) {
        long seconds = kernel.clock().realtime() / GuestClock.SECOND;
        call.memory.writeLongs(call.arg(0), seconds);
        return seconds;
    }

    long times(InterceptedCall call) {
        call.memory.writeLongs(call.arg(0), call.process.cpuNanos / CLOCK_TICK, 0, 0, 0);
        return kernel.clock().monotonic() / CLOCK_TICK;
    }

    long getrusage(InterceptedCall call) {
        call.memory.write(call.arg(1), new byte[RUSAGE_SIZE]);
        call.writeTimeval(call.arg(1), call.intArg(0) < 0 ? 0 : call.process.cpuNanos);
        return 0;
    }

    long nanosleep(InterceptedCall call) {
        return sleep(call.timeout(call.timespec(call.arg(0))), call.arg(1));
    }

    long clockNanosleep(InterceptedCall call) {
        long time = call.timespec(call.arg(2));
        return call.hasFlag(1, TIMER_ABSTIME)
                ? sleep(call.until(new Deadline(isRealtime(call.intArg(0)), time)), 0)
                : sleep(call.timeout(time), call.arg(3));
    }

    private long sleep(InterceptedCall call, long remaining) {
        call.whenInterrupted =
                () -> call.writeTimespec(remaining, kernel.clock().remaining(call.deadline));
        return call.await(null, InterceptedCall.OnSignal.FAIL);
    }

    long schedYield(InterceptedCall call) {
        return call.timeout(YIELD).await(null, InterceptedCall.OnSignal.WAIT);
    }

    long clockSpin(InterceptedCall call) {
        return call.timeout(SPIN).await(null, InterceptedCall.OnSignal.WAIT);
    }

    private IntervalTimer alarmOf(GuestProcess process) {
        if (process.alarm == null) {
            process.alarm =
                    new IntervalTimer(
                            kernel,
                            _ ->
                                    kernel.signals()
                                            .send(
                                                    process,
                                                    SignalInfo.fromKernel(SignalDelivery.SIGALRM)));
        }
        return process.alarm;
    }

    long alarm(InterceptedCall call) {
        var timer = alarmOf(call.process);
        long remaining = Math.ceilDiv(timer.remaining(), GuestClock.SECOND);
        timer.set(Integer.toUnsignedLong(call.intArg(0)) * GuestClock.SECOND, 0);
        return remaining;
    }

    long setitimer(InterceptedCall call) {
        long delay = call.timeval(call.arg(1) + TIME_SIZE);
        if (call.intArg(0) != 0) {
            if (delay == 0) {
                return 0;
            }
            throw kernel.unsupported("a timer that counts processor time", Errno.EINVAL);
        }
        var timer = alarmOf(call.process);
        if (call.arg(2) != 0) {
            call.writeTimeval(call.arg(2), timer.interval());
            call.writeTimeval(call.arg(2) + TIME_SIZE, timer.remaining());
        }
        timer.set(delay, call.timeval(call.arg(1)));
        return 0;
    }

    long timerfdCreate(InterceptedCall call) {
        return call.process.descriptors.add(
                new TimerFile(kernel, isRealtime(call.intArg(0)), call.intArg(1)), call.arg(1));
    }

    long timerfdSettime(InterceptedCall call) {
        var file = call.description(0, TimerFile.class, Errno.EINVAL);
        long delay = call.timespec(call.arg(2) + TIME_SIZE);
        if (delay != 0 && delay != InterceptedCall.FOREVER && call.hasFlag(1, TIMER_ABSTIME)) {
            delay = Math.max(1, kernel.clock().remaining(file.at(delay)));
        }
        if (call.arg(3) != 0) {
            call.writeTimespec(call.arg(3), file.timer.interval());
            call.writeTimespec(call.arg(3) + TIME_SIZE, file.timer.remaining());
        }
        file.reset();
        file.timer.set(delay, call.timespec(call.arg(2)));
        return 0;
    }
}
