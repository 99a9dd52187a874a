import io.faultline.client.Entries;

import org.apache.zookeeper.ZooKeeper;

import java.util.List;

/// Lists the znodes on each server.
class Reader {

    /// @param servers the servers, each as `host:port`
    public static void main(String... servers) throws Exception {
        Entries.look(
                List.of(servers),
                server -> {
                    var client = new ZooKeeper(server, 5_000, _ -> {});
                    try {
                        client.sync(
                                "/", (_, _, _) -> {}, null); // Prevents stale reads below.
                        var nodes = client.getChildren("/", false);
                        nodes.remove("zookeeper"); // built in
                        return nodes;
                    } finally {
                        client.close();
                    }
                });
    }
}
