import io.faultline.client.Calls;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.statemachine.StateMachine;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A member of a Raft group that replicates a list in memory. It adds an entry every second while
/// it leads, and regularly reports its own copy.
class Member implements StateMachine {

    private static final RaftConfig CONFIG =
            RaftConfig.newBuilder()
                    .setLeaderHeartbeatPeriodSecs(1)
                    .setLeaderHeartbeatTimeoutSecs(3)
                    .setCommitCountToTakeSnapshot(15)
                    .build();

    private final List<String> entries = new CopyOnWriteArrayList<>();

    @Override
    public Object runOperation(long index, Object operation) {
        return operation instanceof String entry && entries.add(entry);
    }

    @Override
    public Object getNewTermOperation() {
        return 0;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        chunks.accept(entries.toArray(String[]::new));
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        entries.clear();
        entries.addAll(List.of((String[]) chunks.getFirst()));
    }

    private void use(RaftNode node, String name) {
        var lastWrite = Instant.now().plusSeconds(Long.getLong("writeSeconds"));
        try {
            for (int i = 1; true; i++) {
                Thread.sleep(1_000);
                boolean leads = node.getLocalEndpoint().equals(node.getTerm().getLeaderEndpoint());
                if (leads && Instant.now().isBefore(lastWrite)) {
                    add(node, name + "-" + i);
                }
                if (i % 5 == 0) {
                    Calls.make("list entries " + name, () -> String.join(" ", entries));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void add(RaftNode node, String entry) throws InterruptedException {
        Calls.make(
                "add entries " + entry,
                () -> node.replicate(entry).thenApply(_ -> "").get(2, TimeUnit.SECONDS));
    }

    /// @param hosts the hostnames of all members
    public static void main(String... hosts) throws Exception {
        var name = InetAddress.getLocalHost().getHostName();
        var member = new Member();
        var transport = new Datagrams();
        var node =
                RaftNode.newBuilder()
                        .setGroupId("entries")
                        .setConfig(CONFIG)
                        .setLocalEndpoint(new Datagrams.Host(name))
                        .setInitialGroupMembers(
                                Stream.of(hosts).<RaftEndpoint>map(Datagrams.Host::new).toList())
                        .setTransport(transport)
                        .setStateMachine(member)
                        .build();
        node.start();
        Thread.ofPlatform().start(() -> member.use(node, name));
        transport.deliverTo(node);
    }
}
