import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

import java.net.InetAddress;

/// Competes for leadership, and prints every second whether it considers itself the leader.
class Latch {

    /// @param servers a ZooKeeper connection string
    public static void main(String... servers) throws Exception {
        var curator =
                CuratorFrameworkFactory.newClient(servers[0], 5_000, 3_000, new RetryForever(200));
        curator.start();
        var latch = new LeaderLatch(curator, "/latch", InetAddress.getLocalHost().getHostName());
        latch.start();
        while (true) {
            System.out.println(latch.hasLeadership() ? "leads" : "follows");
            Thread.sleep(1000);
        }
    }
}
