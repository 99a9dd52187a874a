package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;

import java.util.Optional;

/// A fault that resets one TCP connection, as a firewall or a restarting proxy does.
@Definition(
        "both ends of one TCP connection get a reset, and data in transit is lost. The connection"
                + " is a random established one, or else the next that opens. Requires programs")
@Impacts({})
public record ConnectionReset(
        @Setting("the hosts of which one connection each is reset") Selector nodes,
        @Setting("selects the connections with this port at either end; default: any")
                Optional<Integer> port)
        implements Fault, NodeFault, ProgramFault {

    public ConnectionReset {
        nodes.neededBy("connection-reset");
        ConnectionTarget.requireValidPort(port);
    }

    @Override
    public Runnable strike(Node node, World world, Effect effect) {
        return new ConnectionTarget(this, port, node, world, effect).resetConnection();
    }
}
