package io.faultline.model.membership;

import java.util.ArrayList;
import java.util.List;

/// The membership events that one member piggybacks on its outgoing messages. Each event stays in
/// the buffer for a number of rounds that is logarithmic in the group size.
public final class GossipBuffer {

    private final int retentionRounds;
    private final List<Item> items = new ArrayList<>();
    private List<MembershipGossip> eventsToSend = List.of();

    private record Item(MembershipGossip event, long expiryRound) {}

    /// @param members the size of the group
    public GossipBuffer(int members) {
        this.retentionRounds = Integer.SIZE - Integer.numberOfLeadingZeros(members) + 2;
    }

    /// Adds an event, starting in the given round.
    public void add(MembershipGossip news, long round) {
        items.removeIf(item -> item.event.equals(news));
        items.add(new Item(news, round + retentionRounds));
        eventsToSend = items.stream().map(Item::event).toList();
    }

    /// Starts a round, and drops the expired events.
    public void startRound(long round) {
        if (!items.isEmpty() && items.removeIf(item -> item.expiryRound <= round)) {
            eventsToSend = items.stream().map(Item::event).toList();
        }
    }

    /// The events to send now.
    public List<MembershipGossip> eventsToSend() {
        return eventsToSend;
    }

    public void clear() {
        items.clear();
        eventsToSend = List.of();
    }
}
