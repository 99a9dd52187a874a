import io.faultline.client.Entries;

import org.apache.zookeeper.ZooKeeper;

import java.util.List;

/// Looks which nodes each server has.
class Reader {

    /// @param servers with their ports
    public static void main(String... servers) throws Exception {
        Entries.look(
                List.of(servers),
                server -> {
                    var client = new ZooKeeper(server, 5_000, _ -> {});
                    try {
                        client.sync(
                                "/", (_, _, _) -> {}, null); // What follows is not older than this.
                        var nodes = client.getChildren("/", false);
                        nodes.remove("zookeeper"); // which is there from the start
                        return nodes;
                    } finally {
                        client.close();
                    }
                });
    }
}
