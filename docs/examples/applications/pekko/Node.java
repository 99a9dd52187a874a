import io.faultline.client.Calls;

import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/// A member of a cluster that runs one singleton worker.
class Node {

    /// A message to the worker.
    interface Order {}

    public static void main(String... args) {
        ActorSystem.create(
                Behaviors.setup(node -> {
                    ClusterSingleton.get(node.getSystem())
                            .init(SingletonActor.of(worker(), "worker"));
                    return Behaviors.empty();
                }),
                "cluster");
    }

    /// Reports its start and stop as the acquisition and release of a lock.
    private static Behavior<Order> worker() {
        return Behaviors.setup(_ -> {
            Calls.make("acquire work", () -> "");
            return Behaviors.receive(Order.class)
                    .onSignal(
                            PostStop.class,
                            _ -> {
                                Calls.make("release work", () -> "");
                                return Behaviors.same();
                            })
                    .build();
        });
    }
}
