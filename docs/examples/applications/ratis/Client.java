import io.faultline.client.Entries;

import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Sends entries to the leader, and verifies them on each server.
class Client {

    /// @param args `write` or `look`
    public static void main(String... args) throws Exception {
        try (var cluster =
                RaftClient.newBuilder()
                        .setProperties(new RaftProperties())
                        .setRaftGroup(Cluster.GROUP)
                        .build()) {
            if (args[0].equals("write")) {
                Entries.write(
                        Duration.ofMillis(200),
                        entry -> answer(cluster.io().send(Message.valueOf(entry))));
            } else {
                Entries.verify(
                        List.of("ratis1", "ratis2", "ratis3"),
                        server -> {
                            // The server must have applied all earlier entries.
                            long now =
                                    answer(cluster.io().send(Message.valueOf("look")))
                                            .getLogIndex();
                            var all = Message.valueOf("all");
                            var peer = RaftPeerId.valueOf(server);
                            var entries = answer(cluster.io().sendStaleRead(all, now, peer));
                            return List.of(
                                    entries.getMessage().getContent().toStringUtf8().split(" "));
                        });
            }
        }
    }

    private static RaftClientReply answer(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
        return reply;
    }
}
