package com.acme.raft;

import com.acme.raft.Member.Reply;
import com.acme.raft.Member.Request;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Setting;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.history.Called;
import io.faultline.model.history.Operation;
import io.faultline.model.history.Returned;
import io.faultline.model.observation.Observed.OwnObservation;
import io.faultline.model.program.Machine;
import io.faultline.model.program.Program;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Writes increasing numbers to the replicated map, reading the key before each write. It waits for
/// each response, tries another member on a timeout, and observes its calls for the `linearizable`
/// check.
public record Client(
        @Setting("where it runs") NodeId node,
        @Setting(value = "between two writes", byDefault = "100ms") Duration pause,
        @Setting(value = "how long it waits for an answer", byDefault = "2s") Duration patience,
        @Setting(
                        value = "whether it waits for what it reads before it writes on",
                        byDefault = "true")
                boolean waits)
        implements Program {

    private static final int KEYS = 20;
    private static final String NUMBER = "number";

    /// A write was acknowledged.
    public record Wrote(int number, Duration took) implements OwnObservation {}

    @Override
    public void main(Machine machine) throws InterruptedException {
        var replies = new LinkedBlockingQueue<Reply>();
        machine.onMessage((_, what) -> replies.add((Reply) what));
        var group = new Group(machine, replies, patience);
        // The highest number wins, so a restarted client must continue counting upwards.
        for (int number = machine.disk().get(NUMBER, 0) + 1; ; number++) {
            machine.disk().put(NUMBER, number);
            machine.disk().flush();
            var key = "k" + number % KEYS;
            if (waits) {
                read(group, -number, key);
            } else {
                group.send(new ReplicatedMap.Read(key));
            }
            write(group, number, key);
            Thread.sleep(pause);
        }
    }

    private static void read(Group group, int call, String key) throws InterruptedException {
        Kronos.observe(new Called(call, key, Operation.READ));
        Kronos.observe(new Returned(call, (String) group.ask(new ReplicatedMap.Read(key))));
    }

    private static void write(Group group, int number, String key) throws InterruptedException {
        long began = System.nanoTime();
        Kronos.observe(new Called(number, key, Operation.WRITE, String.valueOf(number)));
        group.ask(new ReplicatedMap.Write(key, number));
        Kronos.observe(new Returned(number, ""));
        Kronos.observe(new Wrote(number, Duration.ofNanos(System.nanoTime() - began)));
    }

    /// The group as its client sees it.
    private static final class Group {
        private final Machine machine;
        private final LinkedBlockingQueue<Reply> replies;
        private final Duration patience;
        private int requests;
        private int member;

        Group(Machine machine, LinkedBlockingQueue<Reply> replies, Duration patience) {
            this.machine = machine;
            this.replies = replies;
            this.patience = patience;
        }

        int send(Object operation) {
            machine.send(Member.GROUP.get(member), new Request(++requests, operation));
            return requests;
        }

        Object ask(Object operation) throws InterruptedException {
            while (true) {
                int request = send(operation);
                var reply = replies.poll(patience.toNanos(), TimeUnit.NANOSECONDS);
                while (reply != null && reply.number() != request) {
                    reply = replies.poll(patience.toNanos(), TimeUnit.NANOSECONDS);
                }
                if (reply != null) {
                    return reply.result();
                }
                member = (member + 1) % Member.GROUP.size();
            }
        }
    }
}
