package io.faultline.model.fault;

import io.faultline.model.World;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.leadership.Fixed;

import java.util.List;

/// Whole places have no power: all of their nodes stop at once, that of the coordinator included,
/// and nothing can start them before the end of the fault. What a kind has of its own is what
/// places those are.
non-sealed interface Blackout extends Fault {

    /// What its places are.
    Domain domain();

    /// The names of the places.
    List<String> places();

    @Override
    default Runnable inject(World world, Effect effect) {
        Runnable takesEffect = effect::take;
        var dark = dark(world);
        dark.forEach(node -> node.breakDown(takesEffect));
        return () -> dark.forEach(node -> node.repaired(takesEffect));
    }

    private List<Node> dark(World world) {
        boolean sparesCoordinator = Fixed.followsMajority(world.protocol().leadership());
        return world.nodes().stream()
                .filter(node -> !sparesCoordinator || node != world.coordinator().host())
                .filter(node -> places().contains(node.location().in(domain())))
                .toList();
    }

    @Override
    default List<PartitionId> targets(World world, Effect effect) {
        return dark(world).stream().flatMap(node -> node.partitions().stream()).sorted().toList();
    }

    @Override
    default List<PartitionId> takesOut(World world, Effect effect) {
        return targets(world, effect);
    }

    /// The names of the places, of which there is at least one.
    static List<String> named(String fault, List<String> places) {
        if (places.isEmpty()) {
            throw new IllegalArgumentException(fault + " must list at least one name");
        }
        return List.copyOf(places);
    }
}
