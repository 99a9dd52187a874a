package io.faultline.report.metric;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/// Spans of time of which some were cut short: it is only known that they would have been at least
/// so long. To leave those out, or to take them for whole ones, would make all look shorter than
/// they are.
public final class Spells {

    private final List<Spell> all = new ArrayList<>();

    private record Spell(long nanos, boolean isWhole) {}

    void whole(long nanos) {
        all.add(new Spell(nanos, true));
    }

    void cut(long nanos) {
        all.add(new Spell(nanos, false));
    }

    void add(Spells others) {
        all.addAll(others.all);
    }

    /// How many are whole.
    public long count() {
        return all.stream().filter(Spell::isWhole).count();
    }

    /// How many were cut short.
    public long cut() {
        return all.size() - count();
    }

    /// All time over the number of spans that ended by themselves: the most likely mean if they end
    /// at a constant rate, and the plain mean if none was cut short. Nothing if none is whole.
    public OptionalDouble mean() {
        long whole = count();
        return whole == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(all.stream().mapToDouble(Spell::nanos).sum() / whole);
    }

    /// The span that so large a share do not exceed; nothing if too many were cut short before.
    ///
    /// Source: Kaplan & Meier, _Nonparametric estimation from incomplete observations_, JASA 53,
    /// 1958. Without any that was cut short it is the percentile by nearest rank.
    public OptionalLong percentile(double percent) {
        var sorted = new ArrayList<>(all);
        sorted.sort(
                Comparator.comparingLong(Spell::nanos)
                        .thenComparing(Spell::isWhole, Comparator.reverseOrder()));
        double lasting = 1;
        for (int i = 0; i < sorted.size(); i++) {
            if (sorted.get(i).isWhole()) {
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
