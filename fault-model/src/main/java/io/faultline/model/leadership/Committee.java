package io.faultline.model.leadership;

import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.quorum.Quorum;

import java.time.Duration;

/// Settings for a committee: a subset of the membership view that votes on proposals on behalf of
/// the whole cluster.
public record Committee(
        @Setting(
                        value = "the number of members that vote; all members if there are fewer",
                        byDefault = "7")
                int size,
        @Setting(value = "how long a member waits for the committee's votes", byDefault = "5s")
                Duration timeout,
        @Setting(value = "how many committee members must agree", byDefault = "tolerance-plus-one")
                Quorum quorum) {

    public Committee {
        Require.atLeast(1, "size", size);
        Require.positive("timeout", timeout);
    }
}
