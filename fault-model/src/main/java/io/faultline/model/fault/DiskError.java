package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeDisk.Defect;

/// A fault that makes all disk reads and writes on some nodes fail. Data written earlier is kept.
@Definition("all disk reads and writes fail during the fault")
@Impacts({})
public record DiskError(@Setting("the nodes whose disks report errors") Selector nodes)
        implements Fault, NodeFault {

    public DiskError {
        nodes.neededBy("disk-error");
    }

    @Override
    public Runnable strike(Node node, World world, Effect effect) {
        return node.storage().injectDefect(Defect.ERROR, effect::take);
    }
}
