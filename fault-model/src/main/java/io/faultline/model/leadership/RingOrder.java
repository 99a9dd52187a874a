package io.faultline.model.leadership;

import io.faultline.model.Definition;
import io.faultline.model.PartContext;
import io.faultline.model.Setting;
import io.faultline.model.membership.Hash;
import io.faultline.model.membership.LeaderOrder;

import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;

/// Leadership in which the leader is the live member with the first position on a hash ring.
/// Positions depend on the set of live members, so leadership moves when a member joins or leaves.
@Definition(
        "the member with the first position on a ring. Positions depend on which members are alive,"
                + " so leadership moves when a member joins or leaves")
public record RingOrder(
        @Setting(value = "how members track which other members are alive", byDefault = "{}")
                Presence presence,
        @Setting(value = "how a new leader obtains the state that it needs", byDefault = "{}")
                Handover handover)
        implements Leadership {

    @Override
    public Duration maxLeaderlessTime() {
        return presence.timeout().plus(presence.heartbeat()).plus(handover.maxDuration());
    }

    @Override
    public void install(PartContext context) {
        new ElectionGroup(
                context,
                handover,
                Optional.empty(),
                (node, council) -> new Ranked(node, presence, RingOrder::first, council));
    }

    /// Returns the member with the smallest hash for this view; ties go to the lowest index.
    static int first(BitSet view) {
        long[] words = view.toLongArray();
        long key = words[0];
        for (int i = 1; i < words.length; i++) {
            key = Hash.mix(key) ^ words[i];
        }
        return LeaderOrder.RING_HASH.first(view, key);
    }
}
