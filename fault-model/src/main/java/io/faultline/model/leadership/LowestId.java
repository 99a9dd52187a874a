package io.faultline.model.leadership;

import io.faultline.model.Definition;
import io.faultline.model.PartContext;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;

/// Leadership in which each member treats the lowest id that it considers alive as the leader. Each
/// side of a network partition therefore has a leader, unless a majority is required.
@Definition("the live member with the lowest id, according to each member's own view")
public record LowestId(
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
                (node, council) -> new Ranked(node, presence, Ranked.Order::lowestIndex, council));
    }
}
