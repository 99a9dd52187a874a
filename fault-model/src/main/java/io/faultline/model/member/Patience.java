package io.faultline.model.member;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;
import java.util.Queue;

/// How often a member may have reason to stop. One time more, and it exits, whatever its reaction
/// would be, and nothing starts it again.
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

    /// Whether it is over, now that there is one more reason to stop.
    ///
    /// @param stops when there were others; those that are long past are taken out
    boolean isOver(Queue<Long> stops, long now) {
        stops.add(now);
        while (now - stops.element() > within.toNanos()) {
            stops.remove();
        }
        return stops.size() > times;
    }
}
