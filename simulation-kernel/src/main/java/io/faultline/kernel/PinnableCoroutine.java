package io.faultline.kernel;

/// A simulation coroutine built on a JDK continuation that can also suspend while pinned, that is,
/// below a native frame or class initialiser. In that case it keeps its carrier thread, and
/// [CarrierCoroutines] continues the run on another thread.
final class PinnableCoroutine implements Coroutine {

    private final ContinuationCoroutine delegate;
    private final CarrierCoroutines carriers;

    /// The thread that the coroutine is mounted on; null while it is unmounted.
    private volatile Thread thread;

    PinnableCoroutine(Runnable delegate, CarrierCoroutines carriers) {
        this.delegate = new ContinuationCoroutine(delegate);
        this.carriers = carriers;
    }

    @Override
    @SuppressWarnings("PMD.UnusedAssignment") // Other threads read it in between.
    public void resume() {
        if (thread != null) {
            carriers.resumePinned(thread);
            return;
        }
        thread = Thread.currentThread();
        try {
            delegate.resume();
        } finally {
            thread = null;
        }
        carriers.onCoroutineLeft();
    }

    @Override
    public void suspend() {
        delegate.suspend();
    }

    @Override
    public void suspendOnThread() {
        carriers.parkPinned();
    }

    @Override
    public StackTraceElement[] stackTrace() {
        var on = thread;
        return on == null ? delegate.stackTrace() : on.getStackTrace();
    }
}
