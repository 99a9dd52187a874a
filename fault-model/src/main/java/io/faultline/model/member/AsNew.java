package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.observation.MemberObserved.Comeback;

/// A rejoin policy in which a returning member starts empty. Other shards take over its entities,
/// and it resumes when a recovery has assigned it new ones.
@Definition(
        "as a new member: after other shards have taken over its entities and a recovery has"
                + " assigned it new ones")
public record AsNew() implements Returning {
    @Override
    public Comeback comeback() {
        return Comeback.AS_NEW;
    }
}
