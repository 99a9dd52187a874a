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

import java.util.List;

/// One of several copies of a register, each of which reads and writes it now and then (Attiya,
/// Bar-Noy and Dolev, *Sharing Memory Robustly in Message-Passing Systems*, 1995): a majority is
/// asked for the newest value, and a majority is told of it before a call returns.
public record Register(NodeId node, List<String> copies) implements OwnActor {

    private static final int MAX_CALL_DELAY_NANOS = 100_000_000;

    /// A value, and what makes it newer than others.
    record Version(long number, String writer, String value) {
        boolean isNewerThan(Version other) {
            return number != other.number
                    ? number > other.number
                    : writer.compareTo(other.writer) > 0;
        }
    }

    record Ask(String from, int call) implements OwnMessage {}

    record Answer(int call, Version version) implements OwnMessage {}

    record Tell(String from, int call, Version version) implements OwnMessage {}

    record Told(int call) implements OwnMessage {}

    @Override
    public Guest settle(String name, World world) {
        return new Copy(name, world.node(node), this, world);
    }

    @Entity
    static class Copy extends Guest {
        private final Register settings;
        private final World world;
        private Version version = new Version(0, "", "");
        private int call;
        private boolean isWriting;
        private Version newestVersionSeen;
        private int answerCount;
        private int ackCount;

        Copy(String name, Node host, Register settings, World world) {
            super(name, host);
            this.settings = settings;
            this.world = world;
        }

        @Override
        public void start() {
            scheduleNextCall();
        }

        private void scheduleNextCall() {
            long wait = Kronos.random(toString()).nextInt(MAX_CALL_DELAY_NANOS);
            timer(wait, Turn.TIMER.ofNobody(), () -> this.call());
        }

        public void call() {
            call++;
            isWriting = Kronos.random(toString()).nextInt(4) == 0;
            answerCount = 0;
            ackCount = 0;
            newestVersionSeen = version;
            Kronos.observe(
                    isWriting
                            ? new Called(call, "x", Operation.WRITE, toString() + call)
                            : new Called(call, "x", Operation.READ));
            broadcast(new Ask(toString(), call));
        }

        private void broadcast(OwnMessage message) {
            settings.copies().forEach(copy -> send(world.guest(copy), message));
        }

        private boolean isMajority(int copies) {
            return copies == settings.copies().size() / 2 + 1;
        }

        /// A majority has answered.
        private void onMajorityAnswered() {
            if (isWriting) {
                newestVersionSeen =
                        new Version(newestVersionSeen.number() + 1, toString(), toString() + call);
            }
            broadcast(new Tell(toString(), call, newestVersionSeen));
        }

        private void finishCall() {
            Kronos.observe(new Returned(call, isWriting ? "" : newestVersionSeen.value()));
            call++;
            scheduleNextCall();
        }

        private void adoptIfNewer(Version other) {
            if (other.isNewerThan(version)) {
                version = other;
            }
        }

        @Override
        protected void handle(Message message) {
            switch (message) {
                case Ask(var from, var number) ->
                        send(world.guest(from), new Answer(number, version));
                case Answer(var number, var other) when number == call -> {
                    newestVersionSeen =
                            other.isNewerThan(newestVersionSeen) ? other : newestVersionSeen;
                    if (isMajority(++answerCount)) {
                        onMajorityAnswered();
                    }
                }
                case Tell(var from, var number, var other) -> {
                    adoptIfNewer(other);
                    send(world.guest(from), new Told(number));
                }
                case Told(var number) when number == call -> {
                    if (isMajority(++ackCount)) {
                        finishCall();
                    }
                }
                default -> {} // too late
            }
        }
    }
}
