package io.faultline.report.goal;

import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.report.course.Course;

import java.util.HashSet;
import java.util.Optional;

/// A recovery goal: every bucket of keys is served by its newest owner, and that owner is actually
/// up. Buckets of shards that a fault keeps down count too, because others can take them over.
@Definition(
        "every bucket is served by its newest owner, which is actually up. This includes the"
            + " buckets of shards that a fault keeps down, because other shards can take them over")
public record BucketsServed() implements Goal {

    @Override
    public Optional<Need> need() {
        return Optional.of(Need.BUCKETS);
    }

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        var course = new Course(trace);
        var buckets = course.buckets();
        var unserved = new HashSet<Integer>();
        buckets.onChange((_, bucket) -> {
            if (buckets.isServed(bucket)) {
                unserved.remove(bucket);
            } else {
                unserved.add(bucket);
            }
        });
        return Reach.atEachInstant(course, unserved::isEmpty);
    }
}
