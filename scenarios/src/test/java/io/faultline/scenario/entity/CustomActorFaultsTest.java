package io.faultline.scenario.entity;

import static io.faultline.scenario.entity.EntityRuns.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Guest;
import io.faultline.model.OwnActor;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.MessageLoss;
import io.faultline.model.history.Called;
import io.faultline.model.history.Operation;
import io.faultline.model.history.Returned;
import io.faultline.model.network.Message;
import io.faultline.model.network.Message.OwnMessage;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.Sketch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.LongStream;

/// A run is inconclusive if a [Guest] evades a fault, and only then.
class CustomActorFaultsTest {
    record Read(int call) implements OwnMessage {}

    record Value(int call) implements OwnMessage {}

    record Settings(NodeId node, String habit) implements OwnActor {
        @Override
        public Guest settle(String name, World world) {
            return new Peer(name, world, this);
        }
    }

    static class Peer extends Guest {
        private final World world;
        private final String habit;
        private final int[] slots = new int[1_000];
        private int calls;
        private int served;

        Peer(String name, World world, Settings settings) {
            super(name, world.node(settings.node));
            this.world = world;
            habit = settings.habit;
        }

        @Override
        public void start() {
            var server = (Peer) world.guest("Server");
            if (server == this || !"undead".equals(habit) && defers(this::start)) {
                return;
            }
            Kronos.observe(new Called(++calls, "x", Operation.READ));
            if ("direct".equals(habit)) {
                server.serve(calls);
            } else if ("enveloping".equals(habit)) {
                server.receive(new Envelope(calls));
            } else {
                send(server, new Read(calls));
            }
            timer(100_000_000, Turn.TIMER.ofNobody(), this::start);
        }

        public void receive(Envelope own) {
            serve(own.call());
        }

        public void serve(int call) {
            served++;
            slots[500] = call;
            send(world.guest("Client"), new Value(call));
        }

        @Override
        protected void handle(Message message) {
            if (message instanceof Read(int call)) {
                serve(call);
            } else {
                Kronos.observe(new Returned(((Value) message).call, ""));
            }
        }

        @Override
        @NonEvent
        public void nodeRestarted() {
            served = "remembering".equals(habit) ? served : 0;
            slots[500] = "caching".equals(habit) ? slots[500] : 0;
        }
    }

    private static Sketch actors(String habit) {
        var actor =
                "{ class: "
                        + Settings.class.getCanonicalName()
                        + ", habit: "
                        + habit
                        + ", node: %s }";
        return Scenario.v2("actors")
                .with("topology", "{ partitions: 0, nodes: 2, network: { latency: 1ms } }")
                .with("protocol.actors.Server", actor.formatted("n0"))
                .with("protocol.actors.Client", actor.formatted("n1"))
                .chaos("5s")
                .always("linearizable");
    }

    @ParameterizedTest
    @CsvSource({
        "undead, crash, n1, Client ran start() while its node was down",
        "direct, isolation, n1, Client called Server.serve(int) directly",
        "enveloping, isolation, n1, Client called Server.receive(Envelope) directly",
        "remembering, crash, n0, Server kept its field 'served'",
        "caching, crash, n0, Server kept its field 'slots'"
    })
    void anEvadedFaultMakesTheRunInconclusive(
            String habit, String kind, String node, String reason) {
        var fault = "{ during: 1s..2s, %s: { nodes: [%s] } }".formatted(kind, node);
        var run = actors(habit).fault(fault).run();
        assertThat(run.result().verdict().exitCode()).isEqualTo(2);
        assertThat(result(run, "faults reach the actors").finding()).contains(reason);
        actors("none").fault(fault).run().mustHold();
        actors(habit).run().mustHold();
    }

    @Test
    void actorsHaveClientMetrics() {
        actors("none")
                .fault("{ during: 1s..3s, isolation: { nodes: [n0] } }")
                .threshold("success.gap", "max>=2s", "max<2200ms")
                .run()
                .mustHold();
    }

    @Test
    void aSwarmNamesOnlyTheirMessagesAndNodes() {
        var scenario =
                actors("none").with("swarm", "{ faults: 1, kinds: [message-loss] }").scenario();
        assertThat(
                        LongStream.range(0, 40)
                                .mapToObj(it ->
                                        (MessageLoss)
                                                scenario.withSeed(it)
                                                        .drawn()
                                                        .faults()
                                                        .getFirst()
                                                        .fault()))
                .allSatisfy(loss -> {
                    assertThat(loss.messages().stream().map(Object::toString))
                            .isSubsetOf("own.Read", "own.Value");
                    assertThat(loss.toString()).doesNotContain("coordinator");
                });
    }

    @Test
    void aReplayHasTheFieldsOfTheirMessages() {
        var trace = actors("none").run().result().entityDetails().orElseThrow().messages().trace();
        assertThat(trace.all(MessageReceived.class).map(it -> it.from() + " " + it.content()))
                .startsWith("Client Read(call=1)", "Server Value(call=1)");
    }
}
