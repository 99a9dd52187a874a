package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Truth;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Measures a failure detector's detection time: from the actual start of a fault to the suspicion
/// that is never withdrawn. This is T_D of Chen, Toueg and Aguilera (*On the quality of service of
/// failure detectors*, 2002), who assume permanent crashes. Here a suspicion is permanent if it is
/// still open when the shard is up again or restored, or when the run ends.
///
/// An outage yields at most one sample, whereas `suspicion.latency` has one per suspicion. The
/// sample is 0 if the shard was already falsely suspected when it went down.
final class PermanentSuspicion {

    private final Sieve sieve;
    private final Truth truth;
    private final Samples over = new Samples();
    private final Map<PartitionId, Long> since = new HashMap<>();
    private final Map<PartitionId, StatusReason> suspected = new HashMap<>();
    // Latencies of suspicions that may yet be withdrawn.
    private final Map<PartitionId, Long> standing = new HashMap<>();

    private PermanentSuspicion(Sieve sieve) {
        var course = sieve.course();
        this.sieve = sieve;
        truth = course.truth();
        course.on(PartitionDown.class).then(this::down);
        course.on(PartitionUp.class).then((_, up) -> up(up.partition()));
        course.on(StatusChanged.class).then(this::changed);
    }

    static Supplier<Samples> begin(Sieve sieve) {
        return new PermanentSuspicion(sieve)::soFar;
    }

    private Samples soFar() {
        var all = Samples.merge(List.of(over));
        standing.values().forEach(all::add);
        return all;
    }

    private void down(Trace.Entry entry, PartitionDown down) {
        var partition = down.partition();
        settle(partition);
        since.put(partition, entry.time().nanos());
        if (suspected.containsKey(partition)) {
            stand(entry, partition, 0);
        }
    }

    private void up(PartitionId partition) {
        settle(partition);
        since.remove(partition);
    }

    private void changed(Trace.Entry entry, StatusChanged change) {
        var partition = change.partition();
        long now = entry.time().nanos();
        switch (change.to()) {
            case SUSPECTED -> {
                suspected.put(partition, change.reason());
                // A shard that is up may have a scripted fault.
                if (since.containsKey(partition)) {
                    stand(entry, partition, now - since.get(partition));
                } else {
                    truth.onset(change).ifPresent(onset -> stand(entry, partition, now - onset));
                }
            }
            case HEALTHY -> trusted(change, now);
            case FAILED -> {}
        }
    }

    private void stand(Trace.Entry entry, PartitionId partition, long latency) {
        if (sieve.takes(entry, partition) && sieve.is(Tag.SUSPICION, suspected.get(partition))) {
            standing.put(partition, latency);
        }
    }

    private void trusted(StatusChanged change, long now) {
        var partition = change.partition();
        suspected.remove(partition);
        if (!since.containsKey(partition)) {
            // The scripted fault is over.
            settle(partition);
            return;
        }
        switch (change.reason()) {
            case RECOVERED, OPERATOR -> {
                // Detection starts over.
                settle(partition);
                since.put(partition, now);
            }
            default -> standing.remove(partition);
        }
    }

    private void settle(PartitionId partition) {
        var latency = standing.remove(partition);
        if (latency != null) {
            over.add(latency);
        }
    }
}
