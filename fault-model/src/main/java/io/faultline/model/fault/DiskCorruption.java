package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Disk.Defect;
import io.faultline.model.cluster.Node;

/// The disks of nodes do not write what they should: whatever they write during the fault is
/// corrupt. That is not noticed before it is to be read.
@Definition(
        "data written during the fault is corrupt; the corruption is discovered when the data is"
                + " read")
@Impacts({})
public record DiskCorruption(@Setting("the nodes whose disks corrupt writes") Selector nodes)
        implements Fault, NodeFault {

    public DiskCorruption {
        nodes.neededBy("disk-corruption");
    }

    @Override
    public Runnable strike(Node node, World world, Effect effect) {
        return node.storage().damage(Defect.CORRUPTION, effect::take);
    }
}
