package io.faultline.kernel;

import java.util.function.Supplier;

/// The strategy with which one simulation run implements blocking events: creates the coroutines,
/// and runs the event loop that resumes them. Implementations use JDK continuations or virtual
/// threads.
interface Coroutines {

    /// Creates an unstarted coroutine.
    Coroutine create(Runnable code);

    /// Runs the event loop, and returns its result or rethrows its exception.
    ///
    /// @param whenSlow called periodically if the loop takes long; may throw, which abandons the
    ///   wait without stopping the loop
    <T> T runEventLoop(Supplier<T> driver, Runnable whenSlow);

    /// Called by the event loop before it resumes a coroutine. It may move the loop to another
    /// thread, which enters it from the beginning.
    default void beforeResume() {}

    /// By default events run on the thread that runs the simulation, which is thus resident.
    default ResidentThread acquireResidentThread() {
        var owner = Thread.currentThread();
        return new ResidentThread() {
            @Override
            public void run(Runnable task) {
                if (Thread.currentThread() != owner) {
                    throw new IllegalStateException(
                            "a simulation with a resident thread must stay on one thread, which"
                                    + " needs --add-exports java.base/jdk.internal.vm=ALL-UNNAMED");
                }
                task.run();
            }

            @Override
            public void release() {
                // The thread belongs to the caller.
            }
        };
    }
}
