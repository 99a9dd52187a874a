package io.faultline.report.metric;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/// A sample of durations in which some are right-censored: only a lower bound is known, for example
/// because the run ended first. Dropping those, or treating them as complete, would bias the
/// statistics low, so the mean and the percentiles use survival analysis.
public final class CensoredDurations {

    private final List<Spell> durations = new ArrayList<>();

    private record Spell(long nanos, boolean isComplete) {}

    void addComplete(long nanos) {
        durations.add(new Spell(nanos, true));
    }

    void cut(long nanos) {
        durations.add(new Spell(nanos, false));
    }

    void add(CensoredDurations others) {
        durations.addAll(others.durations);
    }

    /// The number of complete durations.
    public long completeCount() {
        return durations.stream().filter(Spell::isComplete).count();
    }

    /// The number of censored durations.
    public long cut() {
        return durations.size() - completeCount();
    }

    /// Returns the total time divided by the number of complete durations, or empty if there are
    /// none. This is the maximum likelihood estimate for an exponential distribution.
    public OptionalDouble mean() {
        long whole = completeCount();
        return whole == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(durations.stream().mapToDouble(Spell::nanos).sum() / whole);
    }

    /// Returns the Kaplan-Meier percentile, or empty if too many durations were censored before it.
    ///
    /// Source: Kaplan & Meier, _Nonparametric estimation from incomplete observations_, JASA 53,
    /// 1958. Without censoring it equals the nearest-rank percentile.
    public OptionalLong kaplanMeierPercentile(double percent) {
        var sorted = new ArrayList<>(durations);
        sorted.sort(
                Comparator.comparingLong(Spell::nanos)
                        .thenComparing(Spell::isComplete, Comparator.reverseOrder()));
        double lasting = 1;
        for (int i = 0; i < sorted.size(); i++) {
            if (sorted.get(i).isComplete()) {
                int left = sorted.size() - i;
                lasting *= (left - 1.0) / left;
                if (lasting <= 1 - percent / 100 + 1e-12) {
                    return OptionalLong.of(sorted.get(i).nanos());
                }
            }
        }
        return OptionalLong.empty();
    }
}
