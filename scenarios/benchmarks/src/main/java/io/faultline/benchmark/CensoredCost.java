package io.faultline.benchmark;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// A cost reported by the defect-search benchmark, such as CPU seconds or seeds. It is only a lower
/// bound if the searches hit their time cap before finding the defect.
record CensoredCost(double value, boolean isLowerBound) {

    /// The median cost of an odd number of ranges. Skipped ranges count as lower bounds of zero.
    static CensoredCost median(
            List<DefectTrial> trials, int ranges, ToDoubleFunction<DefectTrial> cost) {
        var middle =
                trials.stream()
                        .sorted(Comparator.comparingDouble(cost).reversed())
                        .toList()
                        .get(ranges / 2);
        double median = cost.applyAsDouble(middle);
        long known =
                trials.stream()
                        .filter(it -> it.found() && cost.applyAsDouble(it) <= median)
                        .count();
        return new CensoredCost(median, known <= ranges / 2);
    }

    static CensoredCost geometricMean(List<CensoredCost> figures) {
        double mean =
                figures.stream().mapToDouble(it -> Math.log(it.value())).average().orElseThrow();
        return new CensoredCost(
                Math.exp(mean), figures.stream().anyMatch(CensoredCost::isLowerBound));
    }

    String format(int decimals) {
        return (isLowerBound ? ">" : "") + String.format(Locale.ROOT, "%." + decimals + "f", value);
    }
}
