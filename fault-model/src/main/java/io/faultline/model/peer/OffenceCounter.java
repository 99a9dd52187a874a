package io.faultline.model.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One peer's record of when other peers were caught cheating. A peer with too many recent strikes
/// is excluded.
final class OffenceCounter {

    private final Map<Integer, List<Long>> strikeTimesByPeer =
            new HashMap<>(); // never iterated but to forget

    /// Records a strike, and returns the accused peer's total.
    int recordStrike(int accused, long now) {
        var those = strikeTimesByPeer.computeIfAbsent(accused, _ -> new ArrayList<>());
        those.add(now);
        return those.size();
    }

    /// Drops the strikes older than the given time.
    void expireBefore(long before) {
        strikeTimesByPeer.values().forEach(those -> those.removeIf(time -> time < before));
    }

    void clear() {
        strikeTimesByPeer.clear();
    }
}
