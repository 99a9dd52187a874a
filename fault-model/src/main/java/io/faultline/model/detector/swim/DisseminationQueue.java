package io.faultline.model.detector.swim;

import io.faultline.kernel.random.RandomStream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The queue of membership updates that a SWIM member still gossips. The least often sent update
/// goes first, and ties go to the newest. [RetransmitLimit] decides when an update is dropped.
public final class DisseminationQueue {

    private final RetransmitLimit retransmitLimit;
    private final int memberCount;
    private final RandomStream random;
    private final List<Rumour> pendingUpdates = new ArrayList<>();
    private long addedCount;

    private static final class Rumour {
        private final MembershipUpdate update;
        private final long sequenceNumber;
        private int transmitCount;

        Rumour(MembershipUpdate update, long sequenceNumber) {
            this.update = update;
            this.sequenceNumber = sequenceNumber;
        }
    }

    private static final Comparator<Rumour> SEND_ORDER =
            Comparator.<Rumour>comparingInt(rumour -> rumour.transmitCount)
                    .thenComparing(
                            Comparator.comparingLong((Rumour it) -> it.sequenceNumber).reversed());

    public DisseminationQueue(
            RetransmitLimit retransmitLimit, int memberCount, RandomStream random) {
        this.retransmitLimit = retransmitLimit;
        this.memberCount = memberCount;
        this.random = random;
    }

    /// Queues an update, replacing any earlier update about the same member.
    public void add(MembershipUpdate word) {
        pendingUpdates.removeIf(rumour -> rumour.update.member() == word.member());
        pendingUpdates.add(new Rumour(word, ++addedCount));
    }

    public boolean isEmpty() {
        return pendingUpdates.isEmpty();
    }

    public void clear() {
        pendingUpdates.clear();
    }

    /// Selects the updates for the next message, and counts them as sent.
    ///
    /// @param most how many updates fit in the message
    /// @param first an update to put first, even if it has left the queue
    public List<MembershipUpdate> selectUpdates(int most, Optional<MembershipUpdate> first) {
        if (pendingUpdates.isEmpty()) {
            return first.map(List::of).orElse(List.of());
        }
        pendingUpdates.sort(SEND_ORDER);
        var words = new ArrayList<MembershipUpdate>();
        first.ifPresent(words::add);
        var chosen = pendingUpdates.stream().filter(it -> !first.equals(Optional.of(it.update)));
        var told = chosen.limit(most - (long) words.size()).toList();
        for (var rumour : told) {
            words.add(rumour.update);
            rumour.transmitCount++;
            if (!retransmitLimit.shouldRetransmit(rumour.transmitCount, memberCount, random)) {
                pendingUpdates.remove(rumour);
            }
        }
        return words;
    }
}
