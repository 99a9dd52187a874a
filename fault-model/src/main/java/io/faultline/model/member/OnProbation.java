package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.observation.MemberObserved.Comeback;

import java.time.Duration;

/// It goes on when it has had no reason to stop for some time.
@Definition("after a probation period with no reason to stop")
public record OnProbation(
        @Setting(value = "how long the member must have had no reason to stop", byDefault = "10s")
                Duration well)
        implements Returning {

    public OnProbation {
        Require.positive("well", well);
    }

    @Override
    public Comeback comeback() {
        return Comeback.ON_PROBATION;
    }

    @Override
    public Duration takes(int entities) {
        return well;
    }
}
