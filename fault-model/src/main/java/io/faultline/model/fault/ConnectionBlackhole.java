package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.network.Verdict;

import java.util.Optional;

/// A fault that drops all packets of one TCP connection, as when its network path is broken.
@Definition(
        "one TCP connection loses all packets until the fault ends, while other connections work."
            + " The connection is a random established one, or else the next that opens. Requires"
            + " programs")
@Impacts(ImpactCategory.LOSS)
public record ConnectionBlackhole(
        @Setting("the hosts of which one connection each is blocked") Selector nodes,
        @Setting("selects the connections with this port at either end; default: any")
                Optional<Integer> port)
        implements Fault, NodeFault, ProgramFault {

    public ConnectionBlackhole {
        nodes.neededBy("connection-blackhole");
        ConnectionTarget.requireValidPort(port);
    }

    @Override
    public Runnable strike(Node node, World world, Effect effect) {
        return new ConnectionTarget(this, port, node, world, effect).applyRule(Verdict.Drop::new);
    }
}
