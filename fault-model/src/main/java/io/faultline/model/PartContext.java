package io.faultline.model;

import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.Partition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Topology;
import io.faultline.model.cluster.Truth;
import io.faultline.model.detector.Healing;
import io.faultline.model.recovery.Coordinator;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/// The system as the [Part]s see it that are installed in it.
public interface PartContext {

    Topology topology();

    Protocol protocol();

    /// Has this done when the partitions are there, in order of rank, and the controllers know
    /// them.
    void onMeeting(Consumer<List<Partition>> introduction);

    /// Has this done when the run begins.
    void onStart(Runnable start);

    /// Has this done when the run begins for a partition, for each in order of rank: after all that
    /// is done [at the start][#onStart]. It is given in how many nanoseconds the partition begins
    /// to work.
    void onStartOfEach(ObjLongConsumer<PartitionId> start);

    /// Something of which the system has one, made when it is first asked for.
    <S> S shared(Class<S> kind, Supplier<S> make);

    /// What makes a partition healthy again that was taken to be suspect or failed.
    Healing healing();

    /// Which nodes and partitions are of use, in truth.
    Truth truth();

    /// The controller that is in charge.
    Coordinator coordinator();

    /// Takes an actor in on its node.
    ///
    /// @return the actor
    <A extends Actor> A house(A actor);

    /// Takes an actor of your own in, which others find by this name.
    Guest settle(String name, OwnActor actor);

    /// Makes a controller that judges by the rules of the protocol. It has no mandate, and is not
    /// [added][#add] yet.
    Coordinator controller(String name, NodeId node);

    /// Adds a controller beside the coordinator of the scenario. If there is a detector, the
    /// controller gets one of its own.
    void add(Coordinator controller);

    /// Makes a controller on the node of a member that is about to lead, and puts it in charge. It
    /// has still to [take over][Coordinator#takeOver].
    Coordinator putInCharge(NodeId member);

    Node node(NodeId id);

    /// The nodes that host partitions, in order.
    List<Node> members();

    /// The node of each partition, in order of rank.
    List<Node> hosts();

    /// The partitions in order of rank; none while parts are installed.
    List<Partition> partitions();
}
