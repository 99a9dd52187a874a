package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MessageType;

import java.util.List;
import java.util.stream.Stream;

/// Two groups of nodes cannot talk to each other, while all others talk to both (a partial network
/// partition). Who is chosen for both groups belongs to the first.
///
/// After Alfatafta, Alkhatib, Alquraan and Al-Kiswany, *Toward a generic fault tolerance technique
/// for partial network partitioning* (OSDI 2020).
@Definition("two groups of nodes cannot reach each other; all other nodes reach both")
@Impacts(ImpactCategory.LOSS)
public record PartialSplit(
        @Setting("the nodes of one group") Selector one,
        @Setting("the nodes of the other group") Selector other,
        @Setting("the kinds of messages affected; default: all")
                List<? extends MessageType> messages)
        implements Fault, NetworkPartitionFault {

    private static final int THE_REST = 0;

    public PartialSplit {
        if (one.isEmpty() || other.isEmpty()) {
            throw new IllegalArgumentException(
                    "partial-split must have at least one node in each group");
        }
    }

    @Override
    public Cut cut(World world, Effect effect) {
        var first = effect.choose("one", one, world);
        var second = effect.choose("other", other, world);
        return Cut.of(
                world,
                node -> first.contains(node) ? 1 : second.contains(node) ? 2 : THE_REST,
                (from, to) -> from == THE_REST || to == THE_REST);
    }

    @Override
    public List<PartitionId> targets(World world, Effect effect) {
        return Stream.concat(
                        effect.partitions("one", one, world).stream(),
                        effect.partitions("other", other, world).stream())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public String toString() {
        return Cut.said("PartialSplit[one=" + one + ", other=" + other, messages);
    }
}
