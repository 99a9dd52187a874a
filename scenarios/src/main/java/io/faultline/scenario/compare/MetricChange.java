package io.faultline.scenario.compare;

import io.faultline.scenario.campaign.Confidence;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The change of one metric between base and new results, with its p-value and confidence interval.
public interface MetricChange {

    ComparedMetric figure();

    /// The number of run pairs that have the metric.
    int pairs();

    /// The value in the base results.
    double from();

    /// The value in the new results.
    double to();

    default double change() {
        return to() - from();
    }

    /// Whether nothing differs.
    boolean isNone();

    /// The p-value: the probability that noise alone gives a difference at least this large.
    double pValue();

    /// The 95% confidence interval of the change, if it can be computed.
    Optional<Confidence> interval();

    /// The change as a fraction of the base value; infinite for a change from 0.
    default double relative() {
        double change = change();
        return change == 0 ? 0 : change / Math.abs(from());
    }

    /// The absolute change, relative to the larger magnitude of the two values.
    default double size() {
        return change() == 0 ? 0 : Math.abs(change()) / Math.max(Math.abs(from()), Math.abs(to()));
    }

    /// A short description, as in `elections 7 → 3`.
    default String sentence() {
        return "%s %s → %s".formatted(figure(), figure().written(from()), figure().written(to()));
    }

    /// Table cells for both values, the change and its interval.
    default List<String> written() {
        double relative = relative();
        return List.of(
                figure().written(from()),
                figure().written(to()),
                figure().change(change())
                        + (Double.isInfinite(relative)
                                        || figure().unit() == ComparedMetric.Unit.SHARE
                                ? ""
                                : String.format(Locale.ROOT, " (%+.1f %%)", 100 * relative)),
                interval()
                        .map(it -> figure().change(it.low()) + " to " + figure().change(it.high()))
                        .orElse(""));
    }
}
