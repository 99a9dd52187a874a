package io.faultline.report.metric;

import io.faultline.kernel.Observation;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.report.metric.Metric.Family;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// The definition of a built-in metric: its family (latency, count, peak, fraction or rate), its
/// tags, and the function that computes it from a run's trace.
///
/// @param tags the tags by which the metric can be filtered
/// @param kind the observation type without which a run has nothing to measure
/// @param begin starts measuring the part of a run that a filter selects
/// @param isDrawn whether reports chart the distribution, if there is one
record MetricDefinition<M extends Measurement>(
        Family family,
        List<Tag> tags,
        Class<?> kind,
        Function<TagFilter, Supplier<M>> begin,
        boolean isDrawn) {

    private MetricDefinition(
            Family family, List<Tag> tags, Function<TagFilter, Supplier<M>> begin) {
        this(family, tags, Observation.class, begin, true);
    }

    static MetricDefinition<Samples> ofLatency(
            List<Tag> tags, Function<TagFilter, Supplier<Samples>> begin) {
        return new MetricDefinition<>(Family.LATENCY, tags, begin);
    }

    static MetricDefinition<Tally> ofCount(
            List<Tag> tags, Function<TagFilter, Supplier<Tally>> begin) {
        return new MetricDefinition<>(Family.COUNT, tags, begin);
    }

    static MetricDefinition<Most> ofPeak(
            List<Tag> tags, Function<TagFilter, Supplier<Most>> begin) {
        return new MetricDefinition<>(Family.PEAK, tags, begin);
    }

    static MetricDefinition<Ratio> fraction(
            List<Tag> tags, Function<TagFilter, Supplier<Ratio>> begin) {
        return new MetricDefinition<>(Family.SHARE, tags, begin);
    }

    static MetricDefinition<Frequency> ofRate(
            List<Tag> tags, Function<TagFilter, Supplier<Frequency>> begin) {
        return new MetricDefinition<>(Family.RATE, tags, begin);
    }

    /// Restricts the metric to runs that contain observations of this type.
    MetricDefinition<M> requiring(Class<?> kind) {
        return new MetricDefinition<>(family, tags, kind, begin, isDrawn);
    }

    /// The same metric, completed by the requests that have not ended and so left no observation.
    MetricDefinition<M> withUnanswered(BiFunction<TagFilter, Supplier<M>, Supplier<M>> completion) {
        return new MetricDefinition<>(
                family,
                tags,
                PartitionPlaced.class,
                filter -> completion.apply(filter, begin.apply(filter)),
                isDrawn);
    }

    MetricDefinition<M> withoutChart() {
        return new MetricDefinition<>(family, tags, kind, begin, false);
    }
}
