import io.faultline.client.Entries;

import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

import java.time.Duration;

/// Creates a node for each entry.
class Writer {

    private static ZooKeeper client;

    /// @param servers with their ports, as clients of ZooKeeper take them
    public static void main(String... servers) throws Exception {
        Entries.write(
                Duration.ofMillis(200),
                entry -> {
                    if (client == null || !client.getState().isAlive()) {
                        client = new ZooKeeper(servers[0], 5_000, _ -> {});
                    }
                    client.create(
                            "/" + entry, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                });
    }
}
