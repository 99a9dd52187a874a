package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.history.AttemptSeries.Outcome;
import io.faultline.report.belief.BeliefHistory;
import io.faultline.report.course.Authority;
import io.faultline.report.course.Course;
import io.faultline.report.invariant.history.Servers;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Measures a run by many metrics at once, or a run that is still going on. It is read once for
/// each controller whose beliefs are measured.
public final class Measuring {

    private final Trace trace;
    private final SequencedMap<String, Supplier<? extends Measurement>> found =
            new LinkedHashMap<>();
    // By the name of the controller; nothing stands for the one in charge.
    private final SequencedMap<Optional<String>, Course> courses = new LinkedHashMap<>();
    private final CallStatistics calls = new CallStatistics();

    /// The beliefs of entities as those about shards; null unless they state any.
    private Course ofBeliefs;

    /// @param trace of a run, which may go on
    public Measuring(Trace trace) {
        this.trace = trace;
    }

    /// @param trace of a run, which may go on
    /// @param servers the hosts whose output contains no calls
    public Measuring(Trace trace, Servers servers) {
        this(trace);
        courses.put(Optional.empty(), Course.as(Authority.inCharge(), trace, servers));
    }

    /// @param course of a run as the controller in charge sees it, which others read as well
    public Measuring(Course course) {
        this(course.trace());
        courses.put(Optional.empty(), course);
    }

    /// Has a metric measured, unless it is already.
    public void add(Metric metric) {
        add(new Part(metric, Map.of()), null);
    }

    /// Has a part of a metric measured, unless it is already.
    ///
    /// @param frame may be null if it is the whole
    public void add(Part part, Frame frame) {
        found.computeIfAbsent(part.name(), _ -> part.metric().measure(filter(part, frame)));
    }

    /// A latency covers the whole run, because the longest ones end only when it has gone on.
    private TagFilter filter(Part part, Frame frame) {
        var covered = part.metric().isLatency() ? StatedTime.WHOLE_RUN : StatedTime.in(trace);
        return TagFilter.of(part.tags(), course(part), frame, covered, calls);
    }

    /// Adds the metrics of client calls, with a latency for each operation and phase that has
    /// calls. Adds nothing if the finished run has no calls.
    public void addCalls(Frame frame) {
        var latency = new Part(ProgramMetrics.CLIENT_LATENCY, Map.of());
        if (callsOf(latency, frame).isEmpty()) {
            return;
        }
        ProgramMetrics.callMetrics().forEach(metric -> add(new Part(metric, Map.of()), frame));
        var operations = new HashSet<String>(); // looked up, never iterated
        callsOf(latency, frame).forEach(it -> operations.add(it.operation()));
        for (var tag : List.of(Tag.OPERATION, Tag.DURING)) {
            for (var value : tag.choices()) {
                if (tag == Tag.OPERATION && !operations.contains(value)) {
                    continue;
                }
                var part = new Part(latency.metric(), Map.of(tag, value));
                if (tag == Tag.OPERATION || !callsOf(part, frame).isEmpty()) {
                    add(part, frame);
                }
            }
        }
    }

    /// Adds the latency of attempts, with the answered and the abandoned ones of each dependency.
    public void addAttempts(Frame frame) {
        var all = new Part(ProgramMetrics.ATTEMPT_LATENCY, Map.of());
        var added = new HashSet<List<?>>(); // looked up, never iterated
        for (var traffic : course(all).clientHistory().requests().dependencies()) {
            for (var outcome : List.of(Outcome.ANSWERED, Outcome.ABANDONED)) {
                if (!traffic.isAmongReplicas()
                        && traffic.series().has(outcome)
                        && added.add(List.of(traffic.caller(), traffic.callee(), outcome))) {
                    add(all, frame);
                    add(
                            ProgramMetrics.attempts(traffic.caller(), traffic.callee(), outcome),
                            frame);
                }
            }
        }
    }

    /// Adds the time until writes are visible, if a client has watched that.
    public void addVisibility(Frame frame) {
        var all = new Part(ProgramMetrics.VISIBILITY_LATENCY, Map.of());
        if (!course(all).clientHistory().requests().listings().isEmpty()) {
            add(all, frame);
        }
    }

    /// Adds the latencies of a finished run of entities, for each method, role and name.
    public void addEntities(List<EntityMetrics> metrics, Frame frame) {
        for (var metric : metrics) {
            var parts = metric.measureEach(filter(new Part(metric, Map.of()), frame));
            found.put(metric.key(), () -> Samples.merge(List.copyOf(parts.values())));
            parts.forEach((value, samples) -> found.put(metric.part(value).name(), () -> samples));
        }
    }

    /// Adds the [metrics of beliefs][EntityMetrics#OF_BELIEFS] of a finished run of entities.
    public void addBeliefs(BeliefHistory beliefs, Frame frame) {
        ofBeliefs = new Course(beliefs.asShards());
        EntityMetrics.OF_BELIEFS.forEach(it -> add(new Part(it, Map.of()), frame));
    }

    private List<ResponseWait> callsOf(Part part, Frame frame) {
        return calls.callsInvokedInPhase(filter(part, frame));
    }

    private Course course(Part part) {
        if (ofBeliefs != null && EntityMetrics.OF_BELIEFS.contains(part.metric())) {
            return ofBeliefs;
        }
        return courses.computeIfAbsent(
                Optional.ofNullable(part.tags().get(Tag.BY)),
                _ -> Course.as(part.authority(), trace));
    }

    /// Looks at what was observed since the last time.
    public void read() {
        courses.values().forEach(Course::read);
        if (ofBeliefs != null) {
            ofBeliefs.read();
        }
    }

    /// What was found until the run was last read.
    public Measurement found(Part part) {
        return found.get(part.name()).get();
    }

    /// All that was found, by name, in the order in which it was asked for.
    public SequencedMap<String, Measurement> found() {
        var all = new LinkedHashMap<String, Measurement>();
        found.forEach((name, it) -> all.put(name, it.get()));
        return Collections.unmodifiableSequencedMap(all);
    }
}
