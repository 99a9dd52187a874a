package io.faultline.model.workload;

import io.faultline.model.Probability;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;

/// How often clients in one place may ask a partition again, all of them together: every request
/// earns a share of a repetition.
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
