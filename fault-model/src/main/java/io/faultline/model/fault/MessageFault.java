package io.faultline.model.fault;

import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MessageType;

import java.util.List;

/// Shared behaviour of the faults that affect messages in transit, selected by type, sender and
/// receiver. An implementation defines what happens to the selected messages.
non-sealed interface MessageFault extends Fault {

    /// The affected message types; all types if empty.
    List<? extends MessageType> messages();

    /// The senders; any node if empty.
    Selector from();

    /// The receivers; any node if empty.
    Selector to();

    /// Starts to apply the fault to the selected messages.
    ///
    /// @return an action that ends the fault
    Runnable disturb(Traffic traffic, World world, Effect effect);

    /// Whether the fault blocks every selected message.
    default boolean isTotal() {
        return false;
    }

    @Override
    default Runnable inject(World world, Effect effect) {
        var traffic = selectTraffic(world, effect);
        var end = disturb(traffic, world, effect);
        return isTotal() ? traffic.cutOff(world, end) : end;
    }

    @Override
    default List<PartitionId> targets(World world, Effect effect) {
        return selectTraffic(world, effect).targets(world);
    }

    @Override
    default List<PartitionId> takesOut(World world, Effect effect) {
        return isTotal() ? selectTraffic(world, effect).takesOut(world) : List.of();
    }

    default Traffic selectTraffic(World world, Effect effect) {
        return Traffic.of(messages(), from(), to(), world, effect);
    }
}
