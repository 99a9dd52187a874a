package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.report.text.Kinds;

import java.util.function.Supplier;

/// A metric of your own, for which there is a door for each family.
///
/// A kind is a record. Thresholds name it by its class, with its components in parentheses if it
/// has any, and it is measured, and stands in reports, if one does.
///
/// @param <M> what is found
public sealed interface OwnMetric<M extends Measurement> extends Metric
        permits OwnCount, OwnLatency, OwnPeak, OwnShare {

    /// Its full name, by which thresholds call it.
    default String name() {
        return Kinds.ownName(this);
    }

    @Override
    default String key() {
        return name();
    }

    @Override
    M of(Trace trace);

    /// Begins to measure a run; unless this is written, too, [#of] is asked anew whenever the
    /// measurement is looked at. A kind that has tags has to write it, and leave out what the sieve
    /// does not take.
    default Fold<M> begin(Sieve sieve) {
        return Fold.anew(() -> of(sieve.trace()));
    }

    @Override
    default Supplier<M> measure(Sieve sieve) {
        return begin(sieve).in(sieve.course());
    }
}
