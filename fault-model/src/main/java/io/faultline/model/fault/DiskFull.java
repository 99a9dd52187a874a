package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeDisk.Defect;

/// A fault that fills the disks of some nodes: writes fail while it lasts, but reads still work.
@Definition(
        "disk writes fail during the fault. A program can still write to the blocks that its files"
                + " have, so an append may be torn; a swarm generates this fault only if it is"
                + " listed in `kinds`")
@Impacts({})
public record DiskFull(@Setting("the nodes whose disks are full") Selector nodes)
        implements Fault, NodeFault {

    public DiskFull {
        nodes.neededBy("disk-full");
    }

    @Override
    public Runnable strike(Node node, World world, Effect effect) {
        return node.storage().injectDefect(Defect.FULL, effect::take);
    }
}
