package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.observation.MemberObserved.Comeback;

/// The rejoin policy that treats a shard which returns after a failure as a new, empty one. The
/// other shards keep the data that they took over, and the returning shard resumes work only after
/// a recovery has assigned it a new share of the data.
@Definition(
        "as a new member: after other shards have taken over its entities and a recovery has"
                + " assigned it new ones")
public record AsNew() implements Returning {
    @Override
    public Comeback rejoinKind() {
        return Comeback.AS_NEW;
    }
}
