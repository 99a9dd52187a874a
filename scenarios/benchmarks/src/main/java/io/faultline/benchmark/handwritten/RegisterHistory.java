package io.faultline.benchmark.handwritten;

import java.util.ArrayList;
import java.util.List;

/// Checks the linearizability of a register whose writes are unique, by the zones of Gibbons and
/// Korach, *Testing shared memories*, SIAM Journal on Computing 26(4), 1997.
final class RegisterHistory {
    /// By value; 0 is the initial one.
    private final List<Zone> zones = new ArrayList<>(List.of(new Zone(-1)));

    /// The write of a value and its reads.
    private static final class Zone {
        long firstEnd;
        long lastStart;

        Zone(long start) {
            firstEnd = start < 0 ? start : Long.MAX_VALUE;
            lastStart = start;
        }
    }

    /// @return the value to write
    int beginWrite(long start) {
        zones.add(new Zone(start));
        return zones.size() - 1;
    }

    /// A read or write of a value has returned.
    void complete(int value, long start, long end) {
        var zone = zones.get(value);
        zone.firstEnd = Math.min(zone.firstEnd, end);
        zone.lastStart = Math.max(zone.lastStart, start);
    }

    /// False if each of two values must precede the other.
    boolean isLinearizable() {
        for (int i = 0; i < zones.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (zones.get(i).firstEnd < zones.get(j).lastStart
                        && zones.get(j).firstEnd < zones.get(i).lastStart) {
                    return false;
                }
            }
        }
        return true;
    }
}
