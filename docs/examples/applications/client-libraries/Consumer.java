import org.redisson.Redisson;
import org.redisson.api.RBlockingQueue;
import org.redisson.client.RedisException;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Takes jobs from a Redisson blocking queue, which another thread fills.
class Consumer {

    /// @param poll `true` to wait with `poll` and a timeout, instead of `take`
    public static void main(String... poll) throws InterruptedException {
        var jobs = connect();
        Thread.ofPlatform().daemon().start(() -> produce(jobs));
        while (true) {
            try {
                var job =
                        Boolean.parseBoolean(poll[0])
                                ? jobs.poll(5, TimeUnit.SECONDS)
                                : jobs.take();
                System.out.println(job == null ? "the queue is empty" : "took " + job);
            } catch (RedisException e) {
                System.out.println("cannot take a job: " + e);
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    private static RBlockingQueue<String> connect() throws InterruptedException {
        var settings = new Config().setNettyThreads(2);
        settings.useSingleServer().setAddress("redis://redis:6379").setConnectionMinimumIdleSize(1);
        while (true) {
            Thread.sleep(Duration.ofSeconds(1));
            try {
                return Redisson.create(settings).getBlockingQueue("jobs", StringCodec.INSTANCE);
            } catch (RedisException e) {
                System.out.println("cannot connect: " + e);
            }
        }
    }

    private static void produce(RBlockingQueue<String> jobs) {
        try {
            for (long number = 1; ; number++) {
                Thread.sleep(Duration.ofSeconds(2));
                jobs.offerAsync("job-" + number);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
