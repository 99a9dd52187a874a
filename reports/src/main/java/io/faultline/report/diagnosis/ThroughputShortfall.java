package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;

import java.util.stream.IntStream;

/// A statistical test of whether a range of time windows has lower [Throughput] than the baseline,
/// beyond the variation that random arrivals explain.
///
/// The *evidence* of a range is the log-likelihood ratio of two Poisson rates, the baseline's and
/// the range's, against one common rate, divided by the dispersion of the counts. Randomness alone
/// gives evidence of `e` or more with a probability of at most `exp(-e)` (Chernoff's bound). A
/// short baseline thus gives little evidence, and a baseline that happened to exceed the offered
/// load is capped at that load.
public final class ThroughputShortfall {

    /// The evidence that one stretch, chosen in advance, needs: 3.25 standard deviations.
    public static final double SIGNIFICANT_EVIDENCE = 5.3;

    /// The evidence from which a shortfall cannot be dismissed: two standard deviations.
    public static final double SUSPICIOUS_EVIDENCE = 2;

    /// Bounds the probability that any of all the windows of a run begins a significant stretch.
    private static final double FALSE_ALARM_PROBABILITY = 0.01;

    /// Counts with at least this fraction of the variance of Poisson arrivals are taken as such.
    private static final double MIN_POISSON_DISPERSION = 0.1;

    /// The upper quartile of the difference of two normal values, in standard deviations of one.
    private static final double NORMAL_DIFFERENCE_QUARTILE = 1.63;

    /// By how many standard errors chance may raise a baseline above the offered load.
    private static final double MAX_BASELINE_STANDARD_ERRORS = 6;

    private final Throughput throughput;
    private final long[] prefixSums;
    private final double dispersion;
    private final double baselineMean;

    /// @param offered the load on each of the `partitions` of a run that ended at `end`
    public ThroughputShortfall(
            Throughput throughput, OfferedLoad offered, int partitions, SimTime end) {
        this.throughput = throughput;
        prefixSums = new long[throughput.windowCount() + 1];
        for (int i = 0; i < throughput.windowCount(); i++) {
            prefixSums[i + 1] = prefixSums[i] + throughput.countsPerWindow().get(i);
        }
        dispersion = dispersion(throughput);
        var usual = throughput.baseline();
        double asked =
                offered.truncatedAt(end).finalLevel().perSecond() * partitions * usual.seconds();
        double luck =
                MAX_BASELINE_STANDARD_ERRORS
                        * Math.sqrt(dispersion * asked / usual.counts().size());
        baselineMean = usual.mean() > asked + luck ? usual.mean() : Math.min(usual.mean(), asked);
    }

    /// The variance of a window over its mean. A few baseline windows may be alike by chance, so
    /// the differences between neighbours in the whole run also tell whether arrivals are random.
    private static double dispersion(Throughput throughput) {
        var counts = throughput.countsPerWindow();
        int[] steps =
                IntStream.range(1, counts.size())
                        .map(i -> Math.abs(counts.get(i) - counts.get(i - 1)))
                        .sorted()
                        .toArray();
        double deviation = steps[3 * steps.length / 4] / NORMAL_DIFFERENCE_QUARTILE;
        double mean = throughput.baseline().mean();
        double ofBaseline = throughput.baseline().variance() / mean;
        boolean isRandom =
                Math.max(ofBaseline, deviation * deviation / mean) >= MIN_POISSON_DISPERSION;
        return isRandom ? Math.max(1, ofBaseline) : ofBaseline;
    }

    /// The evidence that the windows `from` (inclusive) to `to` (exclusive) have less than the
    /// usual throughput; 0 if they have 90 % of it.
    public double shortfallEvidence(int from, int to) {
        var usual = throughput.baseline();
        double done = prefixSums[to] - prefixSums[from];
        int windows = to - from;
        if (done >= Throughput.LOW_FRACTION * baselineMean * windows) {
            return 0;
        }
        double baseline = usual.counts().size() / usual.share();
        double common = (done + baselineMean * baseline) / (windows + baseline);
        double ratio =
                baselineMean * baseline * StrictMath.log(baselineMean / common)
                        + (done == 0 ? 0 : done * StrictMath.log(done / windows / common));
        return ratio / dispersion;
    }

    /// Whether a stretch that was picked for being low, or a longer one with the same beginning, is
    /// too low for chance. The more windows a run has, the more evidence that takes.
    public boolean isSignificant(int from, int to) {
        int windows = throughput.windowCount();
        for (long length = to - from; from + length < windows; length *= 2) {
            if (shortfallEvidence(from, (int) (from + length)) > requiredEvidence()) {
                return true;
            }
        }
        return shortfallEvidence(from, windows) > requiredEvidence();
    }

    /// Whether the rest of the run, from a window on, is too low for chance, and low in both
    /// halves.
    public boolean staysLowFrom(int from) {
        int end = throughput.windowCount();
        int middle = (from + end) >>> 1;
        return from < middle
                && shortfallEvidence(from, middle) > 0
                && shortfallEvidence(middle, end) > 0
                && shortfallEvidence(from, end) > requiredEvidence();
    }

    /// The throughput of the rest of the run, as a fraction of the usual.
    public double fractionOfBaselineFrom(int from) {
        int windows = throughput.windowCount();
        return (prefixSums[windows] - prefixSums[from]) / (baselineMean * (windows - from));
    }

    private double requiredEvidence() {
        return StrictMath.log(throughput.windowCount() / FALSE_ALARM_PROBABILITY);
    }
}
