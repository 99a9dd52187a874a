package io.faultline.scenario.format;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed;
import io.faultline.model.observation.Observed.QuorumJudged;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.model.observation.Observed.QuorumRestored;
import io.faultline.model.observation.Observed.StatusChanged;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// Legacy observation names that scenario files may still use, as in `view-changed: { to: failed
/// }`. Each is an alias for a current observation kind, restricted to the observations of
/// controllers that are not in charge, such as handlers.
///
/// A record's components are the fields that a file may match, named as in the current kind.
sealed interface FormerName {

    /// The current kind for which the alias stands.
    @Retention(RetentionPolicy.RUNTIME)
    @interface Means {
        Class<? extends Observed> value();
    }

    /// A handler changes its view of a shard's status.
    @Means(StatusChanged.class)
    record ViewChanged(PartitionId partition, PartitionStatus from, PartitionStatus to)
            implements FormerName {}

    /// A shard has failed, and a handler evaluates the quorum.
    @Means(QuorumJudged.class)
    record ViewJudged(PartitionId partition, int state, int active, int total)
            implements FormerName {}

    /// A handler no longer sees a quorum.
    @Means(QuorumLost.class)
    record ViewQuorumLost(int active, int total) implements FormerName {}

    /// A handler sees a quorum again.
    @Means(QuorumRestored.class)
    record ViewQuorumRestored(int active, int total) implements FormerName {}

    /// Resolves an alias to its current kind. Any other kind is returned unchanged.
    static Class<?> resolveAlias(Class<?> kind) {
        var means = kind.getAnnotation(Means.class);
        return means == null ? kind : means.value();
    }
}
