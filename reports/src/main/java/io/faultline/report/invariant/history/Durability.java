package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.ItemCounts.Loss;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// Checks that sets and queues keep each acknowledged item until it is removed, and store no item
/// more often than it was written. Unlike [Linearizability], it does not require atomic reads.
public final class Durability {

    private Durability() {}

    /// Checks all sets and queues of a run.
    public static HistoryCheckResult check(ClientHistory log) {
        var anomalies = new ArrayList<>(AssignedIds.reusedIds(log));
        anomalies.addAll(AssignedIds.surplusItems(log));
        var written = new ArrayList<ObjectHistory>();
        var unread = new ArrayList<ObjectHistory>();
        int reads = 0;
        for (var history : log.collectionHistories()) {
            var inventory = new ItemCounts(history);
            inventory.findLosses().forEach(loss -> anomalies.add(anomaly(loss, log)));
            inventory.findDuplicates().forEach(duplicate -> anomalies.add(anomaly(duplicate, log)));
            int count = inventory.readsThatCouldShowLoss().size();
            reads += count;
            if (history.firstResponseIndex(Operation.ADD) != Call.NEVER) {
                written.add(history);
                if (count == 0) {
                    unread.add(history);
                }
            }
        }
        var coverage = new ReadCoverage(written, unread);
        var gap =
                log.incompletenessReason()
                        .or(() ->
                                written.isEmpty()
                                        ? Optional.of(
                                                "no client reported an acknowledged 'add', so"
                                                        + " nothing was checked")
                                        : coverage.inconclusiveReason())
                        .or(() -> AssignedIds.inconclusiveReason(log));
        var held =
                "no acknowledged write was lost or duplicated (%s%s)"
                        .formatted(Quantity.count(reads, "read"), coverage.successSuffix());
        return new HistoryCheckResult(anomalies, gap.isEmpty(), gap.orElse(held));
    }

    /// The trace index of the first acknowledgement of the writes that a response lacks, if any.
    public static OptionalInt firstLostAcknowledgement(ClientHistory log, int response) {
        return log.collectionHistories().stream()
                .flatMap(history -> new ItemCounts(history).findLosses().stream())
                .filter(loss -> loss.read().responseIndex() == response)
                .mapToInt(loss -> loss.first().responseIndex())
                .findFirst();
    }

    /// The trace indices of the invocations of all acknowledged writes that a response lacks.
    public static List<Integer> lostWriteEntries(ClientHistory log, int response) {
        return log.collectionHistories().stream()
                .flatMap(history -> new ItemCounts(history).lostWrites(response).stream())
                .map(Call::invocationIndex)
                .toList();
    }

    static Anomaly anomaly(ItemCounts.Duplicate duplicate, ClientHistory log) {
        var read = duplicate.read();
        var anomaly =
                Anomaly.of(
                        read,
                        List.of(duplicate.write()),
                        readTarget(read) + " has a duplicate: " + duplicate.describe());
        var receivers =
                duplicate.writeCount() == 1
                        ? log.receivingHosts(duplicate.write())
                        : List.<String>of();
        // The server that answered the read may have had no part in the write.
        return receivers.isEmpty()
                ? anomaly
                : new Anomaly(
                        anomaly.entry(),
                        duplicate.describe(receivers),
                        anomaly.calls(),
                        anomaly.values(),
                        Set.copyOf(receivers),
                        duplicate.summarize(receivers.size()));
    }

    static Anomaly anomaly(Loss loss, ClientHistory log) {
        var first = log.timeOfEntry(loss.first().responseIndex());
        var last = log.timeOfEntry(loss.lastMissingWrite().responseIndex());
        return Anomaly.of(
                loss.read(),
                List.of(loss.first(), loss.lastMissingWrite()),
                "%s is missing %s, acknowledged %s%s"
                        .formatted(
                                readTarget(loss.read()),
                                Quantity.count(loss.missingCount(), "write"),
                                loss.missingCount() == 1
                                        ? "at " + first
                                        : "from %s to %s".formatted(first, last),
                                loss.possiblyTakenCount() == 0
                                        ? ""
                                        : "; takes without a response explain at most "
                                                + Quantity.count(loss.possiblyTakenCount())));
    }

    /// The server that was asked, if the call names one, or else the object.
    static String readTarget(Call read) {
        return read.is(Operation.LIST) ? read.values().getFirst() : read.object();
    }
}
