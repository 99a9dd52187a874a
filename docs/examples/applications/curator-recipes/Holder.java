import io.faultline.client.Lock;

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;

import java.time.Duration;

/// Acquires and releases a semaphore that has one lease.
record Holder(InterProcessLock semaphore) implements Lock {

    @Override
    public void acquire() throws Exception {
        semaphore.acquire();
    }

    @Override
    public void release() throws Exception {
        semaphore.release();
    }

    /// @param servers a ZooKeeper connection string
    public static void main(String... servers) throws InterruptedException {
        var retries = new ExponentialBackoffRetry(1_000, 3);
        var curator = CuratorFrameworkFactory.newClient(servers[0], 6_000, 3_000, retries);
        curator.start();
        var holder = new Holder(new InterProcessSemaphoreMutex(curator, "/semaphore"));
        Lock.use("semaphore", Duration.ofSeconds(1), holder);
    }
}
