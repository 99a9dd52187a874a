package io.faultline.scenario.execution;

import io.faultline.model.runtime.LoaderPool;
import io.faultline.scenario.worker.Job;
import io.faultline.scenario.worker.Running;

import java.util.function.Consumer;

/// Tells a worker that its next run is the first of many.
///
/// The worker then no longer counts as new, so a run that spoils it or lacks memory is repeated in
/// another one, with ordinary classes.
record SeriesJob() implements Job<Boolean> {

    @Override
    public Boolean run(Consumer<Running> watcher) {
        LoaderPool.expectSeries();
        return true;
    }
}
