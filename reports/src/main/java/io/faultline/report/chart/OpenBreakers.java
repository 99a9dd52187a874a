package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.RequestObserved.BreakerChanged;
import io.faultline.model.observation.RequestObserved.BreakerState;
import io.faultline.report.course.Course;
import io.faultline.report.text.Ranks;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;

/// A period of a run in which at least one client circuit breaker was open or half-open, shown as a
/// bar in the report's timeline.
///
/// @param shards the shards whose breakers were not closed
record OpenBreakers(SimTime from, SimTime to, List<PartitionId> shards) {

    private record Breaker(PartitionId partition, NodeId clientNode) {}

    /// The non-overlapping periods of a run.
    static List<OpenBreakers> of(Trace trace, SimTime end) {
        var spans = new ArrayList<OpenBreakers>();
        var open = new HashSet<Breaker>(); // never iterated
        var partitions = new TreeSet<PartitionId>();
        var since = new SimTime[1];
        var course = new Course(trace);
        course.on(BreakerChanged.class)
                .then((at, changed) -> {
                    var breaker = new Breaker(changed.partition(), changed.clients());
                    if (changed.to() != BreakerState.CLOSED) {
                        since[0] = open.isEmpty() ? at.time() : since[0];
                        open.add(breaker);
                        partitions.add(changed.partition());
                        return;
                    }
                    open.remove(breaker);
                    if (open.isEmpty()) {
                        spans.add(new OpenBreakers(since[0], at.time(), List.copyOf(partitions)));
                        partitions.clear();
                    }
                });
        course.read();
        if (!open.isEmpty()) {
            spans.add(new OpenBreakers(since[0], end, List.copyOf(partitions)));
        }
        return spans;
    }

    String tooltip() {
        return "circuit breakers were open to " + Ranks.inWords(shards);
    }
}
