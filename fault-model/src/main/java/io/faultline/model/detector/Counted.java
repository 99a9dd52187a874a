package io.faultline.model.detector;

import io.faultline.kernel.random.RandomStream;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

/// The counter rule for stopping gossip: a member forwards an update a fixed number of times, which
/// grows with the logarithm of the group size.
@Definition(
        "the member forwards an update to `factor` others for each power of ten in the member"
                + " count")
public record Counted(
        @Setting(
                        value =
                                "the number of members to notify, for each power of ten in the"
                                        + " member count",
                        byDefault = "4")
                int factor)
        implements Interest {

    public Counted {
        Require.atLeast(1, "factor", factor);
    }

    @Override
    public boolean shouldRetransmit(int told, int members, RandomStream random) {
        return told < maxForwardCount(members);
    }

    int maxForwardCount(int members) {
        return factor * (int) Math.ceil(StrictMath.log10(members + 1.0));
    }
}
