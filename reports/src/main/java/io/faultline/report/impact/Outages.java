package io.faultline.report.impact;

import static io.faultline.report.impact.Injection.NOT_YET;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.report.metric.StatedTime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Opens and closes the outages of shards while a trace is replayed, and totals them for the impact
/// report. Only the latest outage of each shard and those longer than the SLO are kept.
final class Outages {

    private final long sloNanos;
    private final StatedTime stated;
    private final List<LongOutage> longOutages = new ArrayList<>();
    private long lastOutageStart = NOT_YET;
    private long longest;
    private double unavailableShardNanos;

    Outages(Duration sloNanos, StatedTime stated) {
        this.stated = stated;
        this.sloNanos = sloNanos.toNanos();
    }

    /// A shard becomes unavailable. If its requests were already failing, that outage continues.
    void open(Shard shard, Trace.Entry at, Injection fault) {
        long now = at.time().nanos();
        if (shard.latestOutage != null && shard.latestOutage.servingConfirmedAt == NOT_YET) {
            shard.latestOutage.transferBlame(fault, now);
        } else {
            replaceLatestOutage(shard, new Downtime(now, at.index(), fault));
        }
        lastOutageStart = now;
        shard.isUnavailable = true;
        shard.failureStreak = 0;
    }

    /// A shard is available again, or others serve its data.
    void close(Shard shard, long now) {
        shard.isUnavailable = false;
        shard.latestOutage.to = now;
        shard.latestOutage.servingConfirmedAt = now;
    }

    /// Records an outage that shows only in hindsight.
    ///
    /// @param continues whether it prolongs the latest outage of the shard
    Downtime addRetroactively(
            Shard shard, long from, int entry, Injection fault, boolean continues) {
        if (!continues) {
            long start = shard.latestOutage == null ? from : Math.max(from, shard.latestOutage.to);
            replaceLatestOutage(shard, new Downtime(start, entry, fault));
        }
        shard.latestOutage.isCertainOutage = true;
        shard.latestOutage.isRecoveryPause = false;
        return shard.latestOutage;
    }

    /// Closes a shard's last outage at the end of the run.
    void closeAtEndOfRun(Shard shard, long end) {
        if (shard.isUnavailable) {
            shard.latestOutage.to = end;
            shard.latestOutage.servingConfirmedAt = NOT_YET;
        }
        replaceLatestOutage(shard, null);
    }

    private void replaceLatestOutage(Shard shard, Downtime next) {
        var over = shard.latestOutage;
        shard.latestOutage = next;
        if (over == null || over.isRefutedByClients()) {
            return;
        }
        over.chargeFaults(shard.id);
        long length = over.to - over.from;
        longest = Math.max(longest, length);
        unavailableShardNanos += stated.overlap(over.from, over.to);
        if (length > sloNanos && !over.isRecoveryPause) {
            longOutages.add(
                    new LongOutage(
                            shard.id,
                            new SimTime(over.from),
                            new SimTime(over.to),
                            over.entryIndex,
                            over.failedRequests));
        }
    }

    /// When a shard last became unavailable.
    long lastOutageStart() {
        return lastOutageStart;
    }

    Duration longest() {
        return Duration.ofNanos(longest);
    }

    /// The fraction of the stated phases in which a shard was available, averaged over all shards.
    double availability(int shards, long end) {
        return end == 0
                ? 1
                : 1 - unavailableShardNanos / ((double) shards * stated.overlap(0, end));
    }

    /// In order of time, then of shards.
    List<LongOutage> longOutages() {
        return longOutages.stream()
                .sorted(Comparator.comparing(LongOutage::from).thenComparing(LongOutage::shard))
                .toList();
    }
}
