package io.faultline.model.workload;

import io.faultline.model.Probability;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;

/// Settings that limit the retries of all clients in one location to a shard: every request earns a
/// fraction of a retry, and unused retries accumulate up to a maximum.
@Shorthand("share")
public record RetryBudget(
        @Setting("the number of retries allowed per request") Probability share,
        @Setting(
                        value = "the maximum number of unused retries that can accumulate",
                        byDefault = "10")
                int saved) {

    public RetryBudget {
        Require.atLeast(1, "saved", saved);
    }
}
