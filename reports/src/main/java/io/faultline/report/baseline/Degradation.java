package io.faultline.report.baseline;

import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.timeline.Interval;

import org.apache.commons.math3.distribution.HypergeometricDistribution;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The last calls of a series, of which more fail or are slow than in its [Baseline], with no sign
/// of an end.
///
/// @param calls from the first bad one on, in the order in which they ended
public record Degradation(Baseline baseline, List<TimedCall> calls) {

    /// Fewer bad calls are noise.
    public static final int MIN_BAD_CALLS = 5;

    /// The number of bad calls from which the current rate is estimated.
    private static final int RECENT_BAD_CALLS = 10;

    private static final double SIGNIFICANCE = 0.001;

    /// A rise of the bad share by this much needs only the weaker significance, if the share also
    /// doubles. A share that was already high differs by as much between short samples.
    private static final double LARGE_RISE = 0.2;

    private static final double LARGE_RISE_SIGNIFICANCE = 0.01;

    /// A system that keeps failing this share of its calls is not healthy, even if it always did.
    public static final double NOTICEABLE_FAILURE_SHARE = 0.05;

    /// @param sample calls after the first fault, in the order in which they ended
    /// @param faultsEndNanos when the last fault ended
    public static Optional<Degradation> in(
            List<TimedCall> sample, Baseline baseline, long faultsEndNanos) {
        var bad =
                IntStream.range(0, sample.size())
                        .filter(it -> baseline.isBad(sample.get(it)))
                        .toArray();
        if (bad.length < MIN_BAD_CALLS) {
            return Optional.empty();
        }
        int last = bad[bad.length - 1];
        int recent = Math.min(RECENT_BAD_CALLS, bad.length);
        // As if good calls surrounded them, so that a single success proves no recovery.
        double rate = recent / (last - bad[bad.length - recent] + 3.0);
        int goodSince = sample.size() - 1 - last;
        if (Math.pow(1 - rate, goodSince) < SIGNIFICANCE
                && goodSince > 2 * usualRemission(sample, bad, faultsEndNanos)) {
            return Optional.empty();
        }
        double usual = baseline.badShare(baseline.calls());
        int onset = onset(bad, usual + Math.max(0, rate - usual) / 4);
        return Optional.of(new Degradation(baseline, sample.subList(onset, sample.size())))
                .filter(it ->
                        it.badCalls().size() >= MIN_BAD_CALLS
                                && (it.isSignificant()
                                        || usual == 0
                                                && (it.rise() >= LARGE_RISE || it.failsOften())));
    }

    /// Failures may come in bursts. This is the second longest run of good calls between them,
    /// after the last fault.
    private static int usualRemission(List<TimedCall> sample, int[] bad, long since) {
        return IntStream.range(1, bad.length)
                .filter(it -> sample.get(bad[it - 1]).fromNanos() >= since)
                .mapToObj(it -> bad[it] - bad[it - 1] - 1)
                .sorted(Comparator.reverseOrder())
                .skip(1)
                .findFirst()
                .orElse(0);
    }

    /// The position from which the bad calls exceed a share by most (a CUSUM from the end).
    private static int onset(int[] bad, double share) {
        int best = bad.length - 1;
        for (int i = best; i >= 0; i--) {
            if (best - i > share * (bad[best] - bad[i])) {
                best = i;
            }
        }
        return bad[best];
    }

    private boolean failsOften() {
        return laterHalf().stream().filter(it -> baseline.isBad(it) && !it.isSuccess()).count()
                >= NOTICEABLE_FAILURE_SHARE * laterHalf().size();
    }

    private double rise() {
        return baseline.badShare(laterHalf()) - baseline.badShare(baseline.calls());
    }

    /// The first half may be an outage that only the usual errors follow.
    private List<TimedCall> laterHalf() {
        return calls.subList(calls.size() / 2, calls.size());
    }

    private List<TimedCall> third(int number) {
        return calls.subList(number * calls.size() / 3, (number + 1) * calls.size() / 3);
    }

    /// Whether chance does not explain it. Otherwise the baseline has no bad call, but is too
    /// short.
    public boolean isSignificant() {
        boolean isLarge = rise() >= Math.max(LARGE_RISE, baseline.badShare(baseline.calls()));
        return pValue(baseline.calls(), laterHalf())
                < (isLarge ? LARGE_RISE_SIGNIFICANCE : SIGNIFICANCE);
    }

    /// Fisher's exact test, one-sided.
    private double pValue(List<TimedCall> better, List<TimedCall> worse) {
        int bad = baseline.countBad(worse);
        return new HypergeometricDistribution(
                        null,
                        better.size() + worse.size(),
                        baseline.countBad(better) + bad,
                        worse.size())
                .upperCumulativeProbability(bad);
    }

    /// Whether latency or the share of bad calls is falling.
    public boolean isImproving() {
        var bad = badCalls();
        var slow = bad.stream().filter(TimedCall::isSuccess).toList();
        return 2 * slow.size() > bad.size() && Latencies.of(slow).areFalling()
                || pValue(third(2), third(1)) < SIGNIFICANCE;
    }

    public List<TimedCall> badCalls() {
        return calls.stream().filter(baseline::isBad).toList();
    }

    public String client() {
        return calls.getFirst().client();
    }

    public Interval span() {
        return new Interval(calls.getFirst().fromNanos(), calls.getLast().toNanos());
    }
}
