package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.Refusal;
import io.faultline.model.monitor.HealthLevel;
import io.faultline.model.observation.JobObserved.JobStarted;
import io.faultline.model.observation.JobObserved.JobStopped;
import io.faultline.model.observation.MemberObserved.MemberReturned;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.HealthSampled;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/// Computes downtime metrics from a run's trace: how long self-stopped members serve no clients,
/// jobs run nowhere, and the monitor reports the system as unhealthy.
final class DowntimeMetrics {

    private DowntimeMetrics() {}

    /// How long members that stopped themselves served no client.
    static Supplier<Samples> selfStopDowntime(TagFilter filter) {
        var away = new IntervalTracker<NodeId>(filter, (node, _) -> filter.is(Tag.NODE, node));
        var course = filter.course();
        course.on(SelfStopped.class, (_, stopped) -> stopped.reaction().refusal() == Refusal.ALL)
                .then((entry, stopped) -> away.update(stopped.node(), true, entry));
        course.on(MemberReturned.class)
                .then((entry, back) -> away.update(back.node(), false, entry));
        return away;
    }

    /// Measures how long no shard was running a job.
    static Supplier<Samples> jobDowntime(TagFilter filter) {
        var idle = new IntervalTracker<String>(filter, (_, _) -> true);
        Map<String, Integer> doing = new HashMap<>(); // looked up, never iterated
        var course = filter.course();
        course.on(JobStopped.class)
                .then((entry, stopped) -> {
                    // Initially, one shard runs each job.
                    if (doing.merge(stopped.job(), 0, (some, _) -> some - 1) == 0) {
                        idle.update(stopped.job(), true, entry);
                    }
                });
        course.on(JobStarted.class)
                .then((entry, started) -> {
                    doing.merge(started.job(), 2, (some, _) -> some + 1);
                    idle.update(started.job(), false, entry);
                });
        return idle;
    }

    /// Measures, from poll to poll, how long a monitor reported the system as not healthy. A period
    /// that lasts to the end of the run is omitted.
    static Supplier<Samples> unhealthyDurations(TagFilter filter) {
        var samples = new Samples();
        var spell = new Spell();
        var course = filter.course();
        course.on(HealthSampled.class)
                .then((entry, sample) -> {
                    if (sample.level() != HealthLevel.HEALTHY) {
                        spell.update(entry.time(), sample.level());
                    } else if (spell.since != null) {
                        if (filter.takes(entry) && filter.is(Tag.LEVEL, spell.worstLevel)) {
                            samples.add(entry.time().since(spell.since).toNanos());
                        }
                        spell.since = null;
                    }
                });
        return () -> samples;
    }

    /// The current unhealthy period; `since` is null while the system is healthy.
    private static final class Spell {
        SimTime since;
        HealthLevel worstLevel;

        void update(SimTime now, HealthLevel level) {
            boolean isNew = since == null;
            since = isNew ? now : since;
            worstLevel = isNew || level.compareTo(worstLevel) > 0 ? level : worstLevel;
        }
    }
}
