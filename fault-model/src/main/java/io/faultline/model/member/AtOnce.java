package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.observation.MemberObserved.Comeback;

/// It goes on where it was.
@Definition("immediately")
public record AtOnce() implements Returning {
    @Override
    public Comeback comeback() {
        return Comeback.AT_ONCE;
    }
}
