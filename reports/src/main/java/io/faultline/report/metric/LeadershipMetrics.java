package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ElectionObserved;
import io.faultline.model.observation.ElectionObserved.EntryCommitted;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.VoteAsked;
import io.faultline.model.observation.ViewObserved.ViewInstalled;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Computes leader election and membership metrics from a run's trace: elections, terms, leader
/// changes, leaderless time, gaps between commits and the lifetime of views.
final class LeadershipMetrics {

    private LeadershipMetrics() {}

    /// Counts candidacies. In protocols without voting, each new leader counts.
    static Supplier<Tally> countElections(TagFilter filter) {
        var count = new long[1];
        var stood = new HashMap<NodeId, Long>(); // in which term last; never iterated
        BiConsumer<Trace.Entry, NodeId> counted =
                (entry, node) ->
                        count[0] += filter.takes(entry) && filter.is(Tag.NODE, node) ? 1 : 0;
        var course = filter.course();
        course.on(VoteAsked.class, (_, asked) -> !asked.trial())
                .then((entry, asked) -> {
                    stood.put(asked.node(), asked.term());
                    counted.accept(entry, asked.node());
                });
        course.on(LeaderElected.class)
                .then((entry, elected) -> {
                    var before = stood.put(elected.node(), elected.term());
                    if (!Long.valueOf(elected.term()).equals(before)) {
                        counted.accept(entry, elected.node());
                    }
                });
        return () -> new Tally(count[0]);
    }

    /// Counts how often leadership passed to a different member.
    static Supplier<Tally> leaderChanges(TagFilter filter) {
        var count = new long[1];
        var last = new NodeId[1];
        var course = filter.course();
        course.on(LeaderElected.class)
                .then((entry, elected) -> {
                    var before = last[0];
                    last[0] = elected.node();
                    if (before != null
                            && !before.equals(elected.node())
                            && filter.takes(entry)
                            && filter.is(Tag.NODE, elected.node())) {
                        count[0]++;
                    }
                });
        return () -> new Tally(count[0]);
    }

    /// Counts the terms that had a leader or a candidate.
    static Supplier<Tally> countTerms(TagFilter filter) {
        var count = new long[1];
        var begun = new HashSet<Long>();
        BiConsumer<Trace.Entry, Long> began =
                (entry, term) ->
                        count[0] += term > 0 && begun.add(term) && filter.takes(entry) ? 1 : 0;
        var course = filter.course();
        course.on(VoteAsked.class)
                .then((entry, asked) -> began.accept(entry, asked.trial() ? 0 : asked.term()));
        course.on(LeaderElected.class)
                .then((entry, elected) -> began.accept(entry, elected.term()));
        return () -> new Tally(count[0]);
    }

    /// Measures leaderless time: from the start of the run, or the actual start of the fault that
    /// removes the leader, until a majority follows a new leader or the old one is back.
    static Supplier<Samples> leaderlessTime(TagFilter filter) {
        var gap = new Gap(filter);
        var leaders = filter.course().leaders();
        leaders.onChange(entry -> gap.update(entry, leaders.majorityLeader().isPresent()));
        return gap::snapshot;
    }

    /// Tracks the current leaderless period. Every run starts in one.
    private static final class Gap {
        private final TagFilter filter;
        private final Samples samples = new Samples();
        private SimTime since = SimTime.ZERO;
        private boolean isCounted;

        Gap(TagFilter filter) {
            this.filter = filter;
        }

        void update(Trace.Entry entry, boolean isLed) {
            isCounted |= since != null && entry.what() instanceof ElectionObserved;
            if (isLed && since != null) {
                addGapSample(samples, entry.time());
                since = null;
                isCounted = false;
            } else if (!isLed && since == null) {
                since = entry.time();
                isCounted = true;
            }
        }

        Samples snapshot() {
            var all = Samples.merge(List.of(samples));
            if (isCounted) {
                addGapSample(all, filter.now());
            }
            return all;
        }

        private void addGapSample(Samples to, SimTime until) {
            if (until.isAfter(since) && filter.takes(until)) {
                to.add(until.since(since).toNanos());
            }
        }
    }

    /// Measures the time between commits, under any leader.
    static Supplier<Samples> measureCommitGaps(TagFilter filter) {
        var gaps = new IntervalTracker<Class<?>>(filter, (_, _) -> true);
        var course = filter.course();
        course.on(EntryCommitted.class)
                .then((entry, _) -> {
                    gaps.update(EntryCommitted.class, false, entry);
                    gaps.update(EntryCommitted.class, true, entry);
                });
        return gaps;
    }

    /// Measures the time from the first installation of a view to the first installation of the
    /// next. The last view is omitted.
    static Supplier<Samples> viewLifetimes(TagFilter filter) {
        var samples = new Samples();
        var last = new Newest();
        var course = filter.course();
        course.on(ViewInstalled.class, (_, installed) -> installed.view() > last.viewNumber)
                .then((entry, installed) -> {
                    if (filter.takes(entry)) {
                        samples.add(entry.time().since(last.since).toNanos());
                    }
                    last.viewNumber = installed.view();
                    last.since = entry.time();
                });
        return () -> samples;
    }

    /// The newest view so far.
    private static final class Newest {
        private long viewNumber = 1;
        private SimTime since = SimTime.ZERO;
    }
}
