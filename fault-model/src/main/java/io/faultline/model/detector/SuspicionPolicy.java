package io.faultline.model.detector;

import io.faultline.model.Definition;

/// How reports of failed barriers and synchronisations turn into a failure.
public enum SuspicionPolicy {
    @Definition(
            "the first report raises suspicion and the second declares the shard failed, regardless"
                    + " of timing")
    COUNTING,
    @Definition(
            "`strikes` consecutive reports of the same kind raise suspicion. The shard is declared"
                    + " failed once the suspicion has lasted for `confirm`")
    CONFIRMING
}
