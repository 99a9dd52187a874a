package io.faultline.supervisor;

import io.faultline.supervisor.arch.SystemCall;

import java.util.EnumSet;
import java.util.Set;

/// The deadline of a single-threaded process that handles `SIGALRM`. The work begins once the
/// process has set its alarm, or else before its next input or output. The alarm cancels the work,
/// unless it is periodic or the handler sets it again.
final class AlarmDeadline implements WorkDeadline {

    /// The calls that a server may make between reading a request and starting on it.
    private static final Set<SystemCall> PREPARATIONS =
            EnumSet.of(
                    SystemCall.ALARM,
                    SystemCall.SETITIMER,
                    SystemCall.GETITIMER,
                    SystemCall.GETPID,
                    SystemCall.GETTID,
                    SystemCall.GETRANDOM,
                    SystemCall.GETSOCKNAME,
                    SystemCall.GETPEERNAME,
                    SystemCall.SETSOCKOPT,
                    SystemCall.IOCTL,
                    SystemCall.FCNTL,
                    SystemCall.MMAP,
                    SystemCall.MUNMAP,
                    SystemCall.RT_SIGACTION);

    private final GuestProcess process;
    private final DeclaredWork work;
    private boolean hasExpired;

    AlarmDeadline(GuestThread thread) {
        process = thread.process;
        work = thread.work;
        work.defer();
    }

    @Override
    public Action onCall(SystemCall call) {
        if (!work.isOwed() || PREPARATIONS.contains(call)) {
            return Action.EXECUTE;
        }
        if (hasExpired) {
            work.cancel();
            return Action.EXECUTE;
        }
        work.makeDue();
        return Action.RESTART;
    }

    @Override
    public void onAlarmSet() {
        work.makeDue();
    }

    @Override
    public void onSignal(SignalInfo signal) {
        if (signal.number() == SignalDelivery.SIGALRM
                && (work.isRunning() || work.isDue())
                && TimerCalls.pendingAlarm(process).isEmpty()) {
            hasExpired = true;
            work.interrupt();
        }
    }
}
