package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.observation.MemberObserved.Comeback;

import java.time.Duration;

/// A rejoin policy in which a returning member first reconciles its state with the cluster. The
/// merge costs its node a fixed time for each entity that it owned when it stopped.
@Definition("after its node has merged every entity that the member owned when it stopped")
public record ByMerging(
        @Setting(value = "how long the node takes to merge one entity", byDefault = "100us")
                Duration entity)
        implements Returning {

    public ByMerging {
        Require.notNegative("entity", entity);
    }

    @Override
    public Comeback rejoinKind() {
        return Comeback.BY_MERGING;
    }

    @Override
    public Duration rejoinDuration(int entities) {
        return entity.multipliedBy(entities);
    }
}
