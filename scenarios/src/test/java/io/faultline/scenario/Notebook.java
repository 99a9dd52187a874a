package io.faultline.scenario;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Guest;
import io.faultline.model.OwnActor;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.history.Called;
import io.faultline.model.history.Operation;
import io.faultline.model.history.Returned;
import io.faultline.model.network.Message;
import io.faultline.model.network.Message.OwnMessage;

import java.util.Set;
import java.util.TreeSet;

/// Keeps the notes of another notebook, and has its own kept there: it adds three, looks at all of
/// them, and so on.
public record Notebook(NodeId node, String keeper) implements OwnActor {

    private static final int CALL_INTERVAL_NANOS = 100_000_000;

    record Add(String from, int call, String note) implements OwnMessage {}

    record Look(String from, int call) implements OwnMessage {}

    record Answer(int call, String notes) implements OwnMessage {}

    @Override
    public Guest settle(String name, World world) {
        return new Pages(name, world.node(node), keeper, world);
    }

    @Entity
    static class Pages extends Guest {
        private final String keeper;
        private final World world;
        private final Set<String> notes = new TreeSet<>();
        private int call;

        Pages(String name, Node host, String keeper, World world) {
            super(name, host);
            this.keeper = keeper;
            this.world = world;
        }

        @Override
        public void start() {
            timer(CALL_INTERVAL_NANOS, Turn.TIMER.ofNobody(), () -> this.ask());
        }

        public void ask() {
            call++;
            if (call % 4 == 0) {
                Kronos.observe(new Called(call, keeper, Operation.LIST, keeper));
                send(world.guest(keeper), new Look(toString(), call));
            } else {
                var note = "note-" + call;
                Kronos.observe(new Called(call, keeper, Operation.ADD, note));
                send(world.guest(keeper), new Add(toString(), call, note));
            }
        }

        private void storeNote(String note) {
            notes.add(note);
        }

        @Override
        protected void handle(Message message) {
            switch (message) {
                case Add(var from, var number, var note) -> {
                    storeNote(note);
                    send(world.guest(from), new Answer(number, ""));
                }
                case Look(var from, var number) ->
                        send(world.guest(from), new Answer(number, String.join(" ", notes)));
                case Answer(var number, var found) -> {
                    Kronos.observe(new Returned(number, found));
                    start();
                }
                default -> throw new IllegalArgumentException(message.toString());
            }
        }
    }
}
