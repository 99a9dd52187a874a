package io.faultline.scenario.worker;

import io.faultline.kernel.Progress;
import io.faultline.kernel.Simulation;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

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

    /// The hosts that are in their first start, each with its last line; empty if there are none.
    default String startingHosts() {
        return "";
    }

    /// A handle to a simulation in this JVM.
    static SimulationHandle of(Simulation simulation) {
        return of(simulation::progress, () -> "", simulation::interrupt);
    }

    static SimulationHandle of(
            Supplier<Progress> progress, Supplier<String> startingHosts, Runnable interrupt) {
        return new SimulationHandle() {
            @Override
            public String startingHosts() {
                return startingHosts.get();
            }

            @Override
            public Progress progress() {
                return progress.get();
            }

            @Override
            public void interrupt() {
                interrupt.run();
            }
        };
    }
}
