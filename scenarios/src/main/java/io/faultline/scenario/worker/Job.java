package io.faultline.scenario.worker;

import java.util.function.Consumer;

/// Something that can be done in another JVM: a record, whose components are what it takes.
///
/// @param <T> what comes of it; a record, a number, a text, or a list of these
public interface Job<T> {

    /// Does it.
    ///
    /// @param watcher is told of the simulation that the job is about, when that begins
    T run(Consumer<Running> watcher);

    /// Whether the JVM that has just done this job should be replaced. Called in that JVM.
    default boolean hasSpentJvm() {
        return false;
    }
}
