package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.observation.MemberObserved.Comeback;

/// A rejoin policy in which a returning member resumes immediately with its previous state.
@Definition("immediately")
public record AtOnce() implements Returning {
    @Override
    public Comeback rejoinKind() {
        return Comeback.AT_ONCE;
    }
}
