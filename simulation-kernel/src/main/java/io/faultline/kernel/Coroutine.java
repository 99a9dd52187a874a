package io.faultline.kernel;

/// A piece of running code that can be left in the middle and taken up again.
///
/// Two methods are all that the kernel needs: [#resume], called from outside, runs the code until
/// it suspends itself or ends; [#suspend], called from inside, leaves it. [Coroutines] makes them.
sealed interface Coroutine permits PinnableCoroutine, ContinuationCoroutine, ThreadCoroutine {

    /// Why code cannot be left.
    String PINNED =
            "an event cannot be suspended while native code or a class initialiser is running; move"
                    + " the blocking call out of it";

    /// Runs the code from where it is until it suspends or ends.
    void resume();

    /// Leaves the code; returns when it is resumed.
    ///
    /// @throws IllegalStateException if it cannot be left here, because a class is being
    ///   initialised or native code is on the stack
    void suspend();

    /// Leaves the code with its thread, which another one replaces: possible wherever the code is.
    default void suspendOnThread() {
        throw new IllegalStateException(PINNED);
    }

    /// What the running code waits for, as seen by another thread.
    enum LockedOut {
        A_MONITOR,
        A_LOCK,
        NOTHING_KNOWN
    }

    /// What the running code is kept out of.
    default LockedOut lockedOut() {
        return LockedOut.NOTHING_KNOWN;
    }

    /// Where the code was left.
    StackTraceElement[] stackTrace();
}
