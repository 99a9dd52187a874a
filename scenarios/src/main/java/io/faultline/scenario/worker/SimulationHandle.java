package io.faultline.scenario.worker;

import io.faultline.kernel.Progress;
import io.faultline.kernel.Simulation;

import java.time.Duration;
import java.util.Optional;

/// A handle through which other threads observe the progress of a running simulation and interrupt
/// it. The simulation may be in this JVM or in a worker JVM.
public interface SimulationHandle {

    /// The simulation's current progress.
    Progress progress();

    /// Stops the simulation permanently after the current event.
    void interrupt();

    /// The processor time of the processes that run only this simulation; empty if it shares a JVM.
    default Optional<Duration> processorTime() {
        return Optional.empty();
    }

    /// A handle to a simulation in this JVM.
    static SimulationHandle of(Simulation simulation) {
        return new SimulationHandle() {
            @Override
            public Progress progress() {
                return simulation.progress();
            }

            @Override
            public void interrupt() {
                simulation.interrupt();
            }
        };
    }
}
