package io.faultline.kernel.random;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/// An empirical distribution stored as distinct measured values with cumulative counts. Equivalent
/// to an [Empirical] over the full list of samples, but compact when values repeat.
///
/// @param bars the distinct values, ascending; not empty
public record Histogram(List<Bar> bars) implements Distribution {

    /// A measured value.
    ///
    /// @param rank the number of measurements less than or equal to the value
    public record Bar(double value, long rank) {}

    public Histogram {
        bars = List.copyOf(bars);
        if (bars.isEmpty()) {
            throw new IllegalArgumentException("bars must not be empty");
        }
        bars.forEach(bar -> Require.finite("each element of bars", bar.value));
        for (int i = 0; i < bars.size(); i++) {
            var bar = bars.get(i);
            boolean ascends =
                    bar.rank > (i == 0 ? 0 : bars.get(i - 1).rank)
                            && (i == 0 || bar.value > bars.get(i - 1).value);
            if (!ascends) {
                throw new IllegalArgumentException(
                        "bars must be in ascending order, but " + bar + " is out of order");
            }
        }
    }

    /// @param counts how often each value was measured, which is at least once
    public static Histogram of(SortedMap<Double, Long> counts) {
        var bars = new ArrayList<Bar>();
        long rank = 0;
        for (var count : counts.entrySet()) {
            rank = Math.addExact(rank, count.getValue());
            bars.add(new Bar(count.getKey(), rank));
        }
        return new Histogram(bars);
    }

    /// How often the value of a bar was measured.
    public long count(int index) {
        return bars.get(index).rank - (index == 0 ? 0 : bars.get(index - 1).rank);
    }

    /// As for [Empirical]: the smallest value whose cumulative fraction is at least u.
    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        long rank = (long) Math.ceil(u * bars.getLast().rank);
        int low = 0;
        int high = bars.size() - 1;
        while (low < high) {
            int middle = (low + high) / 2;
            if (bars.get(middle).rank < rank) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return bars.get(low).value;
    }

    @Override
    public double mean() {
        double sum = 0;
        for (int i = 0; i < bars.size(); i++) {
            sum += bars.get(i).value * count(i);
        }
        return sum / bars.getLast().rank;
    }

    @Override
    public double min() {
        return bars.getFirst().value;
    }

    @Override
    public double max() {
        return bars.getLast().value;
    }
}
