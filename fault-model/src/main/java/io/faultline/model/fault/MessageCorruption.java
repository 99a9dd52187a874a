package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Probability;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.network.MessageType;
import io.faultline.model.network.Verdict;

import java.util.List;

/// Messages between nodes are damaged on their way. The receiver finds out by the checksum and
/// throws them away, so no actor ever acts on a wrong one.
///
/// For reliable kinds that is a loss found out late: the message is sent again, but its wait begins
/// only when it has arrived. If all messages are damaged, of every kind, the nodes are cut off from
/// each other in truth.
@Definition("messages are corrupted; receivers detect this by checksum and discard them")
@Impacts(ImpactCategory.LOSS)
public record MessageCorruption(
        @Setting(value = "the probability that a message is corrupted", byDefault = "100%")
                Probability chance,
        @Setting("the kinds of messages affected; default: all")
                List<? extends MessageType> messages,
        @Setting(value = "the sending nodes; default: any", byDefault = "[]") Selector from,
        @Setting(value = "the receiving nodes; default: any", byDefault = "[]") Selector to)
        implements Fault, MessageFault {

    @Override
    public Runnable disturb(Traffic traffic, World world, Effect effect) {
        return traffic.decide(
                link -> link.nextBoolean(chance.value()) ? new Verdict.Corrupt() : Verdict.PASS,
                world,
                effect);
    }

    @Override
    public boolean isTotal() {
        return chance.value() == 1;
    }

    @Override
    public Aftermath aftermath() {
        return FaultRating.isRare(chance) ? Aftermath.NONE : Aftermath.ofLost(messages);
    }
}
