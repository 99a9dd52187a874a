package io.faultline.kernel;

/// A simulation coroutine built on a JDK continuation that can also suspend while pinned, that is,
/// below a native frame or class initialiser. In that case it keeps its carrier thread, and
/// [CarrierCoroutines] continues the run on another thread.
final class PinnableCoroutine implements Coroutine {

    private final ContinuationCoroutine code;
    private final CarrierCoroutines carriers;

    /// The thread that the coroutine is mounted on; null while it is unmounted.
    private volatile Thread thread;

    PinnableCoroutine(Runnable code, CarrierCoroutines carriers) {
        this.code = new ContinuationCoroutine(code);
        this.carriers = carriers;
    }

    @Override
    @SuppressWarnings("PMD.UnusedAssignment") // Other threads read it in between.
    public void resume() {
        if (thread != null) {
            carriers.lend(thread);
            return;
        }
        thread = Thread.currentThread();
        try {
            code.resume();
        } finally {
            thread = null;
        }
        carriers.left();
    }

    @Override
    public void suspend() {
        code.suspend();
    }

    @Override
    public void suspendOnThread() {
        carriers.keep();
    }

    @Override
    public StackTraceElement[] stackTrace() {
        var on = thread;
        return on == null ? code.stackTrace() : on.getStackTrace();
    }
}
