package io.faultline.model.leadership;

import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.quorum.Quorum;

import java.time.Duration;

/// Members of a view that decide for all.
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
