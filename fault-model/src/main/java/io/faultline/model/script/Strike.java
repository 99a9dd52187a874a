package io.faultline.model.script;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;

/// A scripted action that makes one peer accuse another of cheating (Byzantine behaviour) and
/// notify the other peers.
@Definition("a peer catches another peer cheating and notifies the others")
public record Strike(
        @Setting("the accusing node") NodeId by, @Setting("the accused node") NodeId against)
        implements Action {

    public Strike {
        if (by.equals(against)) {
            throw new IllegalArgumentException(
                    "a peer must not accuse itself; got " + by + " as both accuser and accused");
        }
    }

    @Override
    public void perform(World world) {
        world.peer(by).accuse(world.node(against).index());
    }
}
