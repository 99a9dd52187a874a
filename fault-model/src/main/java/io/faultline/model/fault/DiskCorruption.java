package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeDisk.Defect;

/// A fault that silently corrupts all data that nodes write to disk while it lasts. The corruption
/// is detected only when the data is read.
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
        return node.storage().injectDefect(Defect.CORRUPTION, effect::take);
    }
}
