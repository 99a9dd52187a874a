package io.faultline.model.member;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;
import java.util.Queue;

/// A limit on how often a member may stop itself within a sliding time window. A member that
/// exceeds the limit exits, whatever its configured reaction, and stays down for `away` or
/// permanently.
public record Patience(
        @Setting("how many times a member may stop itself") int times,
        @Setting("the time window in which stops are counted") Duration within,
        @Setting("how long a member stays down after it exceeds the limit; default: permanently")
                Optional<Duration> away) {

    public Patience {
        Require.atLeast(1, "times", times);
        Require.positive("within", within);
        away.ifPresent(each -> Require.positive("away", each));
    }

    /// Records another stop, and returns whether the limit is exceeded.
    ///
    /// @param stops the times of earlier stops; those outside the window are removed
    boolean recordStopAndCheckLimit(Queue<Long> stops, long now) {
        stops.add(now);
        while (now - stops.element() > within.toNanos()) {
            stops.remove();
        }
        return stops.size() > times;
    }
}
