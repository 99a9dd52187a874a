package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.report.text.Kinds;

import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A question about a run with a number, or many, for an answer.
///
/// Its name in Java, in lower case and with dots, is that in thresholds, files and charts:
/// [Metrics#SUSPICION_LATENCY] is `suspicion.latency`.
public sealed interface Metric permits Metrics, ProgramMetrics, EntityMetrics, OwnMetric {

    /// What a metric finds.
    enum Family {
        /// Spans of virtual time.
        LATENCY(new Samples()),
        /// How often something happened.
        COUNT(new Tally(0)),
        /// How many of something there were at most at one time.
        PEAK(new Most(0)),
        /// A share, in [0, 1].
        SHARE(new Ratio(0, 0)),
        /// How often something happens in a day.
        RATE(new Frequency(0, 0));

        private final Measurement nothing;

        Family(Measurement nothing) {
            this.nothing = nothing;
        }

        /// What is found where there is nothing to measure.
        Measurement nothing() {
            return nothing;
        }
    }

    /// The name in files, such as `suspicion.latency`.
    String key();

    /// What it is, in one sentence.
    String description();

    Family family();

    /// Whether it measures spans of virtual time.
    default boolean isLatency() {
        return family() == Family.LATENCY;
    }

    /// Whether the distribution of a latency is drawn beside the others. What is a part of another
    /// latency, or a distance rather than a wait, is not: too many curves show nothing.
    default boolean isDrawn() {
        return true;
    }

    /// By what its finds can be told apart.
    default List<Tag> tags() {
        return List.of();
    }

    /// Begins to measure a run, or a part of it.
    ///
    /// @param filter what counts
    /// @return what was found so far; it may be asked for again, when more was read
    Supplier<? extends Measurement> measure(TagFilter filter);

    /// Measures a run.
    default Measurement of(Trace trace) {
        var filter = TagFilter.all(trace);
        var found = measure(filter);
        filter.course().read();
        return found.get();
    }

    /// All metrics, in the order in which reports list them.
    static List<Metric> all() {
        return Kinds.of(Metric.class);
    }

    /// The metric of that name.
    ///
    /// @throws IllegalArgumentException if there is none
    static Metric named(String name) {
        for (var metric : all()) {
            if (metric.key().equals(name)) {
                return metric;
            }
        }
        var known = all().stream().map(Metric::key).sorted().collect(Collectors.joining(", "));
        throw new IllegalArgumentException("unknown metric '%s'; known: %s".formatted(name, known));
    }

    /// Measures a run by every metric of the model: measurements by name, in the order of [#all].
    static SequencedMap<String, Measurement> measure(Trace trace) {
        return measure(trace, List.of());
    }

    /// Measures a run by every metric, and by some that are no part of this program.
    static SequencedMap<String, Measurement> measure(Trace trace, List<Metric> own) {
        var measuring = new Measuring(trace);
        List.of(Metrics.values()).forEach(measuring::add);
        own.forEach(measuring::add);
        measuring.read();
        return measuring.found();
    }
}
