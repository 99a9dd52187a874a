package io.faultline.model.leadership;

import io.faultline.model.Definition;
import io.faultline.model.PartContext;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;

/// Leadership without elections: the coordinator is the leader for the whole run.
@Definition("the coordinator, for the whole run")
public record Fixed(
        @Setting("where the coordinator runs; default: on a dedicated node")
                Optional<CoordinatorPlacement> placement)
        implements Leadership {

    private static final long TERM = 1;

    /// Where the coordinator runs.
    public enum CoordinatorPlacement {
        @Definition("the coordinator is a separate node, which faults can isolate or take down")
        OWN_NODE,
        @Definition(
                "the coordinator represents a collective decision of the members: in a network"
                    + " split it is on the majority side, and it survives an outage of its rack,"
                    + " zone or region")
        WITH_MAJORITY
    }

    /// Places the coordinator on a dedicated node.
    public Fixed() {
        this(Optional.empty());
    }

    /// Whether the coordinator is modelled as always being on the side of the majority.
    public static boolean followsMajority(Leadership leadership) {
        return leadership instanceof Fixed(var placement)
                && placement.equals(Optional.of(CoordinatorPlacement.WITH_MAJORITY));
    }

    @Override
    public void install(PartContext context) {
        context.coordinator().appoint(TERM);
    }

    @Override
    public Duration maxLeaderlessTime() {
        return Duration.ZERO;
    }
}
