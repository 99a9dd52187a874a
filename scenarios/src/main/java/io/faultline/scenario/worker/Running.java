package io.faultline.scenario.worker;

import io.faultline.kernel.Progress;
import io.faultline.kernel.Simulation;

/// A simulation while it runs, as others see it from their threads, or from another JVM.
public interface Running {

    /// How far it has got.
    Progress progress();

    /// Has it end after the event that is running, for good.
    void interrupt();

    /// One of this JVM.
    static Running of(Simulation simulation) {
        return new Running() {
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
