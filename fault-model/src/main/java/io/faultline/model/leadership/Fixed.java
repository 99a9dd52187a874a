package io.faultline.model.leadership;

import io.faultline.model.Definition;
import io.faultline.model.PartContext;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;

/// The coordinator is in charge from the beginning to the end.
@Definition("the coordinator, for the whole run")
public record Fixed(
        @Setting("where the coordinator runs; default: on a dedicated node")
                Optional<CoordinatorPlacement> placement)
        implements Leadership {

    private static final long TERM = 1;

    /// What the coordinator stands for.
    public enum CoordinatorPlacement {
        @Definition("the coordinator is a separate node, which faults can isolate or take down")
        OWN_NODE,
        @Definition(
                "the coordinator represents a collective decision of the members: in a network"
                    + " split it is on the majority side, and it survives an outage of its rack,"
                    + " zone or region")
        WITH_MAJORITY
    }

    /// A coordinator on a node of its own.
    public Fixed() {
        this(Optional.empty());
    }

    /// Whether a leadership has a coordinator that is wherever a majority of the members is.
    public static boolean followsMajority(Leadership leadership) {
        return leadership instanceof Fixed(var placement)
                && placement.equals(Optional.of(CoordinatorPlacement.WITH_MAJORITY));
    }

    @Override
    public void install(PartContext context) {
        context.coordinator().appoint(TERM);
    }

    @Override
    public Duration vacancy() {
        return Duration.ZERO;
    }
}
