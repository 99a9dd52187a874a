package io.faultline.scenario.execution;

import io.faultline.model.runtime.LoaderPool;
import io.faultline.scenario.worker.SimulationHandle;
import io.faultline.scenario.worker.WorkerJob;

import java.util.function.Consumer;

/// Notifies a worker JVM that its next run is the first of many with the same programs, so that its
/// [LoaderPool] can prepare for reuse.
///
/// The worker then no longer counts as fresh, so a run that corrupts it or runs out of memory is
/// retried in another worker, with ordinary classes.
record SeriesJob() implements WorkerJob<Boolean> {

    @Override
    public Boolean run(Consumer<SimulationHandle> watcher) {
        LoaderPool.expectSeries();
        return true;
    }
}
