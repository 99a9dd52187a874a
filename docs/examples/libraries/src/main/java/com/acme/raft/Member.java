package com.acme.raft;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Setting;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OwnObservation;
import io.faultline.model.program.Machine;
import io.faultline.model.program.Program;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;

import java.util.List;
import java.util.Optional;

/// A member of a MicroRaft group that replicates a map.
public record Member(
        @Setting("where it runs") NodeId node,
        @Setting(value = "whether it keeps its vote and its log", byDefault = "true") boolean disk)
        implements Program {

    /// The whole group, in code and not in the scenario, so that shrinking does not take it apart.
    static final List<String> GROUP = List.of("A", "B", "C", "D", "E");

    private static final RaftConfig CONFIG =
            RaftConfig.newBuilder()
                    .setLeaderHeartbeatPeriodSecs(1)
                    .setLeaderHeartbeatTimeoutSecs(3)
                    .build();

    record Id(String getId) implements RaftEndpoint {}

    /// A client's request, and the response to it.
    record Request(int number, Object operation) {}

    record Reply(int number, Object result) {}

    /// The member gained or lost leadership.
    public record Role(String role, int term) implements OwnObservation {}

    private record Wire(Machine machine) implements Transport {
        @Override
        public void send(RaftEndpoint to, RaftMessage what) {
            machine.send((String) to.getId(), what);
        }

        @Override
        public boolean isReachable(RaftEndpoint member) {
            return true;
        }
    }

    @Override
    public void main(Machine machine) {
        var store = new RaftDisk(machine.disk());
        var builder =
                RaftNode.newBuilder()
                        .setGroupId("map")
                        .setConfig(CONFIG)
                        .setTransport(new Wire(machine))
                        .setStateMachine(new ReplicatedMap());
        if (disk) {
            builder.setStore(store);
        }
        store.restored()
                .ifPresentOrElse(
                        builder::setRestoredState,
                        () ->
                                builder.setLocalEndpoint(new Id(machine.name()))
                                        .setInitialGroupMembers(
                                                GROUP.stream()
                                                        .<RaftEndpoint>map(Id::new)
                                                        .toList()));
        var last = new Role[1];
        builder.setRaftNodeReportListener(report -> {
            var role = new Role(report.getRole().name(), report.getTerm().getTerm());
            if (!role.equals(last[0])) {
                last[0] = role;
                machine.play("leader", report.getRole() == RaftRole.LEADER);
                Kronos.observe(role);
            }
        });
        var raft = builder.build();
        machine.onMessage((from, what) -> {
            switch (what) {
                case RaftMessage message -> raft.handle(message);
                case Request request -> serve(raft, machine, from, request);
                default -> throw new IllegalArgumentException("not for a member: " + what);
            }
        });
        raft.start();
    }

    private static void serve(RaftNode raft, Machine machine, String client, Request request) {
        var done =
                request.operation instanceof ReplicatedMap.Read
                        ? raft.query(
                                request.operation,
                                QueryPolicy.LINEARIZABLE,
                                Optional.empty(),
                                Optional.empty())
                        : raft.replicate(request.operation);
        done.thenApply(Ordered::getResult)
                .thenAccept(result -> machine.send(client, new Reply(request.number, result)));
    }
}
