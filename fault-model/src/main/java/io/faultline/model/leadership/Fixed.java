package io.faultline.model.leadership;

import io.faultline.model.Definition;
import io.faultline.model.PartContext;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;

/// The coordinator is in charge from the beginning to the end.
@Definition("the coordinator, from the beginning to the end")
public record Fixed(
        @Setting("where the coordinator is; if left out, on a node of its own")
                Optional<CoordinatorPlacement> placement)
        implements Leadership {

    private static final long TERM = 1;

    /// What the coordinator stands for.
    public enum CoordinatorPlacement {
        @Definition("it is a separate node, which faults can cut off or take down")
        OWN_NODE,
        @Definition(
                "it stands for a decision of the members: it is on the side of a network partition"
                        + " that has a majority of them, and an outage of its rack, zone or region"
                        + " does not take it down")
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
