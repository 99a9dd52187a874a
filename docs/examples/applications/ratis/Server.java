import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/// An Apache Ratis server whose state is a list of entries.
class Server {

    /// All entries in log order. The log is replayed at each start.
    private static final class Entries extends BaseStateMachine {
        private final List<String> entries = new CopyOnWriteArrayList<>();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            var entry = transaction.getLogEntry();
            entries.add(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }

        @Override
        public CompletableFuture<Message> query(Message request) {
            return CompletableFuture.completedFuture(Message.valueOf(String.join(" ", entries)));
        }
    }

    public static void main(String... args) throws IOException {
        var storage = new File("data");
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage));
        GrpcConfigKeys.Server.setPort(properties, Cluster.PORT);
        RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(InetAddress.getLocalHost().getHostName()))
                .setGroup(Cluster.GROUP)
                .setProperties(properties)
                .setStateMachine(new Entries())
                .setOption(storage.exists() ? StartupOption.RECOVER : StartupOption.FORMAT)
                .build()
                .start();
    }
}
