package io.faultline.model.leadership;

import io.faultline.kernel.random.Uniform;
import io.faultline.model.Settings;
import io.faultline.model.cluster.NodeId;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Leadership with the usual settings, for tests.
public final class Elections {

    static final Handover HANDOVER = new Handover(State.REPLICATED, Duration.ofSeconds(1));
    static final Presence PRESENCE =
            new Presence(Duration.ofSeconds(1), Duration.ofSeconds(5), false);

    private Elections() {}

    /// With n0 as the first leader.
    public static Election fiveMemberElection() {
        return new Election(
                Duration.ofSeconds(5),
                new Uniform(10e9, 20e9),
                Optional.empty(),
                Settings.millis(0),
                true,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.of(new NodeId("n0")),
                Duration.ZERO,
                List.of(),
                HANDOVER,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// The first member leads that is there, as far as each believes.
    public static LowestId lowestIdLeadership() {
        return new LowestId(PRESENCE, HANDOVER);
    }
}
