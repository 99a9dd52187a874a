package io.faultline.model.script;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.leadership.Proposer;

import java.time.Duration;

/// A scripted action that makes a member submit a proposal to the voting committee of its
/// membership view. Requires view-based leadership with a committee.
@Definition(
        "a member submits a proposal to the committee; if accepted, it is carried out after"
                + " `later`")
public record Propose(
        @Setting("the node of the proposing member") NodeId by,
        @Setting(
                        value =
                                "whether the proposal is valid; all honest members vote"
                                        + " accordingly",
                        byDefault = "true")
                boolean sound,
        @Setting(
                        value = "the time from the decision until the proposal is carried out",
                        byDefault = "0ms")
                Duration later)
        implements Action {

    public Propose {
        Require.notNegative("later", later);
    }

    @Override
    public void perform(World world) {
        var member = world.node(by).resident(Proposer.class, _ -> true);
        Kronos.after(0, Turn.FAULT.ofNobody(), () -> member.propose(sound, later));
    }
}
