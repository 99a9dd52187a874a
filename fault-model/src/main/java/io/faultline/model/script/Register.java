package io.faultline.model.script;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.leadership.Registrant;

import java.util.List;

/// A scripted action that makes a member publish the units that run on its node to the cluster's
/// registry, replacing its previous registration. Requires view-based leadership with a registry.
@Definition(
        "a member registers the units that run on its node, replacing its previous registration")
public record Register(
        @Setting("the node of the member") NodeId node,
        @Setting("the names of the units that run on the node; default: none") List<String> units)
        implements Action {

    @Override
    public void perform(World world) {
        var member = world.node(node).resident(Registrant.class, _ -> true);
        Kronos.after(0, Turn.FAULT.ofNobody(), () -> member.register(units));
    }
}
