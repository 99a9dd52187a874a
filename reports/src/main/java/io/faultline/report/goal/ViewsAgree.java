package io.faultline.report.goal;

import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.report.course.Course;

import java.util.Optional;

/// All handlers believe the same of every partition. Those whose nodes are down are not asked, nor
/// those whose nodes host only partitions that are kept out.
@Definition(
        "all handlers agree on the status of every shard. Handlers do not count if their node is"
                + " down or hosts only shards that a fault keeps down")
public record ViewsAgree() implements Goal {

    @Override
    public Optional<Need> need() {
        return Optional.of(Need.HANDLERS);
    }

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        var agree = new boolean[] {true};
        var course = new Course(trace);
        var handlers = course.handlers();
        handlers.onChange(_ -> agree[0] = handlers.agree(aftermath.core()::contains));
        return Reach.atEachInstant(course, () -> agree[0]);
    }
}
