package io.faultline.scenario.worker;

import java.util.function.Consumer;

/// A unit of work, such as a simulation run, that a [WorkerJvmPool] executes in a separate JVM.
/// Implemented by a record whose components are the arguments, and serialised to the worker.
///
/// @param <T> the result type: a record, a number, a string, or a list of these
public interface WorkerJob<T> {

    /// Executes the job in the worker JVM.
    ///
    /// @param watcher receives a handle to the job's simulation when that starts
    T run(Consumer<SimulationHandle> watcher);

    /// Whether the JVM that has just done this job should be replaced. Called in that JVM.
    default boolean requiresJvmReplacement() {
        return false;
    }
}
