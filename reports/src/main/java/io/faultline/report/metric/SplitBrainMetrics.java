package io.faultline.report.metric;

import io.faultline.model.observation.Observed.QuorumJudged;
import io.faultline.report.course.Handlers.Pair;

import java.util.HashSet;
import java.util.function.Supplier;

/// Computes split-brain metrics for runs with several fault handlers, each with its own view of
/// shard health: dual-primary time, diverging views and conflicting recoveries.
final class SplitBrainMetrics {

    private SplitBrainMetrics() {}

    /// Measures how long two mutually unreachable handlers both believed they had a quorum, each
    /// having given up on a shard that the other had not.
    static Supplier<Samples> measureDualPrimaryTime(TagFilter filter) {
        var both = new IntervalTracker<Pair>(filter, (pair, _) -> filter.is(Tag.HANDLERS, pair));
        var handlers = filter.course().handlers();
        handlers.onChange(entry ->
                handlers.pairs()
                        .forEach(pair -> both.update(pair, handlers.areBothPrimary(pair), entry)));
        return both;
    }

    /// Counts how often two handlers' views of the shards diverged.
    static Supplier<Tally> countViewDisagreements(TagFilter filter) {
        var count = new long[1];
        var disagreeing = new HashSet<Pair>();
        var handlers = filter.course().handlers();
        handlers.onChange(entry -> {
            for (var pair : handlers.pairs()) {
                if (!handlers.disagree(pair)) {
                    disagreeing.remove(pair);
                } else if (disagreeing.add(pair)
                        && filter.takes(entry)
                        && filter.is(Tag.HANDLERS, pair)) {
                    count[0]++;
                }
            }
        });
        return () -> new Tally(count[0]);
    }

    /// Counts how often a handler would have recovered a shard that was up and that an unreachable
    /// handler had not given up on.
    static Supplier<Tally> countConflictingRecoveries(TagFilter filter) {
        var count = new long[1];
        var course = filter.course();
        var handlers = course.handlers();
        course.onAll(QuorumJudged.class)
                .then((entry, judged) -> {
                    if (judged.state() == 1
                            && handlers.belongsToAnother(judged.partition(), entry.actor())
                            && filter.takes(entry, judged.partition())
                            && filter.is(Tag.HANDLER, entry.actor())) {
                        count[0]++;
                    }
                });
        return () -> new Tally(count[0]);
    }
}
