package io.faultline.model.membership;

import java.util.Arrays;

/// The time at which one member last heard from each member, on its own clock. Used for heartbeat
/// timeouts and quorum checks.
public final class LastHeard {

    private final long[] lastHeardTimes;

    public LastHeard(int members) {
        lastHeardTimes = new long[members];
    }

    /// Marks every member as heard now, which restarts all timeouts.
    public void markAllHeard(long now) {
        Arrays.fill(lastHeardTimes, now);
    }

    public void markHeard(int member, long now) {
        lastHeardTimes[member] = now;
    }

    /// When a member was last heard.
    public long timeOf(int member) {
        return lastHeardTimes[member];
    }

    /// Counts the members heard within the given time.
    public int countHeardWithin(long silence, long now) {
        return (int) Arrays.stream(lastHeardTimes).filter(last -> now - last <= silence).count();
    }

    /// The shortest period up to now in which the given number of members were heard.
    public long timeSinceHeardFrom(int members, long now) {
        var sorted = lastHeardTimes.clone();
        Arrays.sort(sorted);
        return now - sorted[sorted.length - members];
    }
}
