package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.observation.MemberObserved.Comeback;

import java.time.Duration;

/// A rejoin policy in which a member resumes only after a probation period without any cause to
/// stop.
@Definition("after a probation period with no reason to stop")
public record OnProbation(
        @Setting(value = "how long the member must have had no reason to stop", byDefault = "10s")
                Duration well)
        implements Returning {

    public OnProbation {
        Require.positive("well", well);
    }

    @Override
    public Comeback rejoinKind() {
        return Comeback.ON_PROBATION;
    }

    @Override
    public Duration rejoinDuration(int entities) {
        return well;
    }
}
