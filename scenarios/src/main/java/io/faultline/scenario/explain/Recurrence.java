package io.faultline.scenario.explain;

import io.faultline.kernel.SimTime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;

/// Which of the things that happened in one run happen in another, too.
final class Recurrence {

    private Recurrence() {}

    private record Pair(int one, int other, long apart) {}

    /// Each is paired with at most one that is like it and not further away than `window`, the
    /// closest pairs first.
    ///
    /// @param kind equal for those that are alike
    static <T> List<Boolean> of(
            List<T> ones,
            List<T> others,
            Function<T, ?> kind,
            Function<T, SimTime> time,
            Duration window) {
        var alike = new HashMap<Object, List<Integer>>(); // never iterated
        for (int j = 0; j < others.size(); j++) {
            alike.computeIfAbsent(kind.apply(others.get(j)), _ -> new ArrayList<>()).add(j);
        }
        var pairs = new ArrayList<Pair>();
        for (int i = 0; i < ones.size(); i++) {
            long at = time.apply(ones.get(i)).nanos();
            for (int j : alike.getOrDefault(kind.apply(ones.get(i)), List.of())) {
                long between = Math.abs(at - time.apply(others.get(j)).nanos());
                if (between <= window.toNanos()) {
                    pairs.add(new Pair(i, j, between));
                }
            }
        }
        // The sort is stable: of pairs that are equally close, the earlier one counts.
        pairs.sort(Comparator.comparingLong(Pair::apart));
        var recurs = new Boolean[ones.size()];
        Arrays.fill(recurs, false);
        var taken = new boolean[others.size()];
        for (var pair : pairs) {
            if (!recurs[pair.one()] && !taken[pair.other()]) {
                recurs[pair.one()] = true;
                taken[pair.other()] = true;
            }
        }
        return List.of(recurs);
    }
}
