package sun.nio.ch;

import io.faultline.linux.SocketCalls;

/// Blocks a thread for the processor time that the scenario declares for the requests that it has
/// just read. It waits on a descriptor that becomes ready when the work is done.
final class Computation extends Descriptor {

    private boolean isDone;

    private Computation() {}

    /// Does the work that the calling thread owes, if any.
    static void runPendingWork() {
        var jvm = ProgramThreads.jvm();
        long nanos = jvm == null ? 0 : jvm.platform().takePendingCpuTime();
        if (nanos > 0) {
            var work = new Computation();
            ProgramThreads.outside(() -> {
                jvm.platform().consumeCpuTime(nanos, work::complete);
                return null;
            });
            work.await(SocketCalls.POLLIN, NO_TIMEOUT);
        }
    }

    private void complete() {
        isDone = true;
        changed();
    }

    @Override
    int readyEvents() {
        return isDone ? SocketCalls.POLLIN : 0;
    }

    @Override
    void close() {
        // It is in no table of descriptors.
    }
}
