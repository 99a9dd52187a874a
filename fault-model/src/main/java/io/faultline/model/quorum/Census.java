package io.faultline.model.quorum;

import io.faultline.model.Definition;
import io.faultline.model.Setting;

/// Who is counted when the coordinator asks whether there is a quorum.
public record Census(
        @Setting(
                        value =
                                "how a suspected shard is counted until it is cleared or declared"
                                        + " failed",
                        byDefault = "inactive")
                Suspected suspected,
        @Setting(
                        value = "the set of shards from which the quorum size is computed",
                        byDefault = "static")
                Denominator denominator) {

    /// What a suspected partition counts as.
    public enum Suspected {
        @Definition(
                "a suspected shard counts as inactive, so suspicion alone can cause a loss of"
                        + " quorum")
        INACTIVE,
        @Definition("a suspected shard counts as active until it is declared failed")
        ACTIVE
    }

    /// Of how many partitions there must be a quorum.
    public enum Denominator {
        @Definition("all configured shards")
        STATIC,
        @Definition(
                "only the shards that have not been declared failed, so each side of a network"
                        + " split eventually forms its own quorum")
        VIEW
    }

    /// How many partitions are active.
    public int active(int healthy, int suspectedPartitions) {
        return suspected == Suspected.ACTIVE ? healthy + suspectedPartitions : healthy;
    }

    /// How many there are in all.
    public int total(int partitions, int failed) {
        return denominator == Denominator.VIEW ? partitions - failed : partitions;
    }
}
