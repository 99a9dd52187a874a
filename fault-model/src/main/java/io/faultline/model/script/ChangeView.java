package io.faultline.model.script;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.detector.ViewMember;

import java.util.List;

/// A scripted action that makes every running member install a new membership view at once, as if
/// the members had agreed on it. Requires a failure detector that maintains membership views.
@Definition("all members switch to a new view immediately, as if they had agreed on it")
public record ChangeView(
        @Setting("the nodes that leave the view; non-members are ignored") List<NodeId> left,
        @Setting("the nodes that join the view") List<NodeId> joined)
        implements Action {

    public ChangeView {
        if (left.isEmpty() && joined.isEmpty()) {
            throw new IllegalArgumentException(
                    "change-view must list at least one node in left or joined");
        }
    }

    @Override
    public void perform(World world) {
        var out = memberIndexes(left, world);
        var in = memberIndexes(joined, world);
        for (var node : world.nodes()) {
            if (node.isUp()) {
                var member = ViewMember.on(node);
                Kronos.after(0, Turn.FAULT.ofNobody(), () -> member.change(out, in));
            }
        }
    }

    private static List<Integer> memberIndexes(List<NodeId> nodes, World world) {
        return nodes.stream().map(world::node).map(Node::index).sorted().toList();
    }
}
