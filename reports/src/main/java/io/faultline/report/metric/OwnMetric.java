package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.report.text.Kinds;

import java.util.function.Supplier;

/// The base of the extension points for custom metrics: [OwnCount], [OwnLatency], [OwnPeak] and
/// [OwnShare].
///
/// An implementation is a record. A threshold refers to it by class name, followed by its
/// components in parentheses if it has any. It is measured and reported only if a threshold does.
///
/// @param <M> the type of the measured value
public sealed interface OwnMetric<M extends Measurement> extends Metric
        permits OwnCount, OwnLatency, OwnPeak, OwnShare {

    /// Returns the full name by which thresholds refer to this metric.
    default String name() {
        return Kinds.ownName(this);
    }

    @Override
    default String key() {
        return name();
    }

    @Override
    M of(Trace trace);

    /// Starts measuring a run incrementally. By default, [#of] is called again each time the value
    /// is read. A metric with tags must override this and skip whatever the filter rejects.
    default Accumulator<M> begin(TagFilter filter) {
        return Accumulator.anew(() -> of(filter.stated().truncate(filter.trace())));
    }

    @Override
    default Supplier<M> measure(TagFilter filter) {
        return begin(filter).in(filter);
    }
}
