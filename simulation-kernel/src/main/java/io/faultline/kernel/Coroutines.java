package io.faultline.kernel;

import java.util.function.Supplier;

/// The strategy with which one simulation run implements blocking events: creates the coroutines,
/// and runs the event loop that resumes them. Implementations use JDK continuations or virtual
/// threads.
interface Coroutines {

    /// Creates an unstarted coroutine.
    Coroutine make(Runnable code);

    /// Runs the event loop, and returns its result or rethrows its exception.
    ///
    /// @param whenSlow called periodically if the loop takes long; may throw, which abandons the
    ///   wait without stopping the loop
    <T> T drive(Supplier<T> driver, Runnable whenSlow);
}
