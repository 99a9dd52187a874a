package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// A fluent builder for metrics over all trace events (observations) of one type. It filters the
/// events by predicate and by tag, then counts them, sums a field or samples a duration. Most
/// entries of [Metrics] are defined with it.
final class EventMetricBuilder<T> {

    private final Class<T> observationType;
    private final List<Tag> tags;
    private final List<Test<T>> filters = new ArrayList<>();
    private Predicate<T> filter; // null if all count

    @FunctionalInterface
    private interface Test<T> {
        boolean matches(TagFilter tagFilter, Trace.Entry entry, T seen);
    }

    private EventMetricBuilder(Class<T> observationType, List<Tag> tags, Test<T> test) {
        this.observationType = observationType;
        this.tags = new ArrayList<>(tags);
        filters.add(test);
    }

    /// Selects observations that concern the run as a whole.
    static <T> EventMetricBuilder<T> selectAll(Class<T> kind) {
        return new EventMetricBuilder<>(
                kind, Tag.OF_RUN, (tagFilter, entry, _) -> tagFilter.takes(entry));
    }

    /// Selects observations that concern one shard.
    static <T> EventMetricBuilder<T> selectAll(Class<T> kind, Function<T, PartitionId> partition) {
        return new EventMetricBuilder<>(
                kind,
                Tag.OF_PARTITION,
                (tagFilter, entry, seen) -> tagFilter.takes(entry, partition.apply(seen)));
    }

    /// Keeps only the observations that match the predicate.
    EventMetricBuilder<T> where(Predicate<T> counts) {
        this.filter = counts;
        return this;
    }

    /// Declares tags whose values are derived from the state of the run.
    EventMetricBuilder<T> taggedBy(Tag... more) {
        tags.addAll(List.of(more));
        return this;
    }

    /// Declares a tag whose value is read from the observation.
    EventMetricBuilder<T> taggedBy(Tag tag, Function<T, ?> value) {
        filters.add((tagFilter, _, seen) -> tagFilter.is(tag, value.apply(seen)));
        return taggedBy(tag);
    }

    /// Counts the observations.
    MetricDefinition<Tally> count() {
        return tallyWith(sum -> _ -> sum[0]++);
    }

    /// Starts [#count] on one run.
    Supplier<Tally> in(TagFilter tagFilter) {
        return count().begin().apply(tagFilter);
    }

    /// Sums a number over the observations.
    MetricDefinition<Tally> sum(ToLongFunction<T> times) {
        return tallyWith(sum -> seen -> sum[0] += times.applyAsLong(seen));
    }

    private MetricDefinition<Tally> tallyWith(Function<long[], Consumer<T>> adding) {
        return MetricDefinition.ofCount(
                        List.copyOf(tags),
                        tagFilter -> {
                            var sum = new long[1];
                            subscribe(tagFilter, adding.apply(sum));
                            return () -> new Tally(sum[0]);
                        })
                .requiring(observationType);
    }

    /// Samples a duration from each observation.
    MetricDefinition<Samples> sampleDuration(Function<T, Duration> span) {
        return MetricDefinition.ofLatency(
                        List.copyOf(tags),
                        tagFilter -> {
                            var samples = new Samples();
                            subscribe(tagFilter, seen -> samples.add(span.apply(seen).toNanos()));
                            return () -> samples;
                        })
                .requiring(observationType);
    }

    private void subscribe(TagFilter tagFilter, Consumer<T> reader) {
        var all = tagFilter.course().on(observationType);
        if (tagFilter.isWhole() && filter == null) {
            all.then((_, seen) -> reader.accept(seen)); // of most there are many
            return;
        }
        all.then((entry, seen) -> {
            if ((filter == null || filter.test(seen))
                    && (tagFilter.isWhole()
                            || filters.stream()
                                    .allMatch(it -> it.matches(tagFilter, entry, seen)))) {
                reader.accept(seen);
            }
        });
    }
}
