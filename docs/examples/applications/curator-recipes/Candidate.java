import io.faultline.client.Calls;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.retry.ExponentialBackoffRetry;

import java.util.concurrent.Semaphore;

/// Leads for two seconds whenever it is elected, and reports each term as holding a lock.
class Candidate extends LeaderSelectorListenerAdapter {

    private final Semaphore begun = new Semaphore(0);
    private final Semaphore ended = new Semaphore(0);

    @Override
    public void takeLeadership(CuratorFramework curator) throws InterruptedException {
        begun.release();
        try {
            Thread.sleep(2_000);
        } finally {
            ended.release();
        }
    }

    /// @param servers a ZooKeeper connection string
    public static void main(String... servers) throws InterruptedException {
        var retries = new ExponentialBackoffRetry(1_000, 3);
        var curator = CuratorFrameworkFactory.newClient(servers[0], 6_000, 3_000, retries);
        curator.start();
        var candidate = new Candidate();
        var selector = new LeaderSelector(curator, "/leader", candidate);
        selector.autoRequeue();
        selector.start();
        while (true) {
            Calls.make("acquire leadership", () -> await(candidate.begun));
            Calls.make("release leadership", () -> await(candidate.ended));
        }
    }

    private static String await(Semaphore event) throws InterruptedException {
        event.acquire();
        return "";
    }
}
