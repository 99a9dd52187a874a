package io.faultline.report.goal;

import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.report.course.ShardHealthTracker;

/// Every partition is believed to be healthy, and is up in truth.
@Definition("every shard is considered healthy and is actually up")
public record AllHealthy() implements Goal {

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        var progress = new Reach.Progress(true);
        ShardHealthTracker.replay(trace, aftermath.core()::contains, progress::now);
        return progress.reach();
    }
}
