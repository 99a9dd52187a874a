package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.ptrace.Tracee;

/// A simulated `signalfd(2)` descriptor, from which a native guest reads the pending signals of the
/// process that created it.
final class SignalFile extends OpenFileDescription {
    private final GuestProcess process;
    private long mask;

    SignalFile(GuestProcess process, int flags, Runnable listener) {
        super(flags | OpenFlags.O_RDWR, listener);
        this.process = process;
        var others = process.signalListener;
        process.signalListener =
                () -> {
                    others.run();
                    signalReadiness();
                };
    }

    void setMask(long signals) {
        mask = signals;
        signalReadiness();
    }

    @Override
    public int readyEvents() {
        for (var thread : process.threads) {
            if ((SignalDelivery.pendingMask(thread) & mask) != 0) {
                return POLLIN;
            }
        }
        return 0;
    }

    /// Reads one signal.
    byte[] read(SignalDelivery signals, GuestThread reader, int limit) {
        ErrnoException.failIf(limit < Tracee.SIGNAL_INFO_SIZE, Errno.EINVAL);
        return signals.takePendingInSet(reader, mask)
                .orElseThrow(() -> new ErrnoException(Errno.EAGAIN))
                .encodeForSignalfd()
                .array();
    }
}
