package io.faultline.model.membership;

import java.util.ArrayList;
import java.util.List;

/// The membership events that one member piggybacks on its outgoing messages. Each event stays in
/// the buffer for a number of rounds that is logarithmic in the group size.
public final class GossipBuffer {

    private final int lasts;
    private final List<Item> items = new ArrayList<>();
    private List<MembershipGossip> told = List.of();

    private record Item(MembershipGossip news, long until) {}

    /// @param members the size of the group
    public GossipBuffer(int members) {
        this.lasts = Integer.SIZE - Integer.numberOfLeadingZeros(members) + 2;
    }

    /// Adds an event, starting in the given round.
    public void add(MembershipGossip news, long round) {
        items.removeIf(item -> item.news.equals(news));
        items.add(new Item(news, round + lasts));
        told = items.stream().map(Item::news).toList();
    }

    /// Starts a round, and drops the expired events.
    public void turn(long round) {
        if (!items.isEmpty() && items.removeIf(item -> item.until <= round)) {
            told = items.stream().map(Item::news).toList();
        }
    }

    /// The events to send now.
    public List<MembershipGossip> told() {
        return told;
    }

    public void forget() {
        items.clear();
        told = List.of();
    }
}
