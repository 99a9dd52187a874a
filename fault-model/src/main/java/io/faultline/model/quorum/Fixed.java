package io.faultline.model.quorum;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

/// The same number whatever the size of the system.
@Definition("`members` shards, regardless of the total")
public record Fixed(@Setting("the number of shards that must be active") int members)
        implements Quorum {

    public Fixed {
        Require.atLeast(1, "members", members);
    }

    @Override
    public int needed(int total) {
        return members;
    }
}
