import io.faultline.client.Calls;

import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/// A member of a cluster that has one worker, on any of its nodes.
class Node {

    /// What the worker can be asked.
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

    /// Tells when it begins and when it ends, as a client with a lock does.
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
