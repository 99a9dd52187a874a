package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.observation.MemberObserved.Comeback;

/// It owns nothing at first: others take over what it had, unless they have done so already, and it
/// goes on when a recovery has given it its share.
@Definition(
        "as a new member: after other shards have taken over its entities and a recovery has"
                + " assigned it new ones")
public record AsNew() implements Returning {
    @Override
    public Comeback comeback() {
        return Comeback.AS_NEW;
    }
}
