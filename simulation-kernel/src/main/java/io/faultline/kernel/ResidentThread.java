package io.faultline.kernel;

/// One platform thread that lasts until it is released, for a resource that the operating system
/// ties to a thread, such as a traced process. The events of a simulation run on it whenever it is
/// free, so that most calls of [#run] need no thread switch.
public interface ResidentThread {

    /// Acquires the resident thread of the simulation whose event is running.
    static ResidentThread acquire() {
        return Simulation.current("a resident thread").acquireResidentThread();
    }

    /// Runs a task on the thread, from an event or between two runs, and rethrows its exception.
    /// The task is dropped if a run was abandoned with an event that never returned.
    void run(Runnable task);

    /// Must be called once for each [#acquire].
    void release();
}
