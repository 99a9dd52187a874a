import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.util.concurrent.AbstractScheduledService;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.RateLimiter;
import com.google.common.util.concurrent.ServiceManager;
import com.google.common.util.concurrent.SettableFuture;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// Guava: a rate limiter, services, a cache that expires, and a future with a time limit.
class Services {

    private static class Beat extends AbstractScheduledService {
        private int count;

        @Override
        protected void runOneIteration() {
            count++;
        }

        @Override
        protected Scheduler scheduler() {
            return Scheduler.newFixedRateSchedule(Duration.ofSeconds(1), Duration.ofSeconds(1));
        }

        @Override
        protected void shutDown() {
            System.out.println(count + " beats");
        }
    }

    public static void main(String[] arguments) throws Exception {
        long begin = System.nanoTime();
        var limiter = RateLimiter.create(10);
        for (int i = 0; i < 31; i++) {
            limiter.acquire();
        }
        System.out.println(
                "31 permits took " + Math.round((System.nanoTime() - begin) / 1e9) + " s");

        var services = new ServiceManager(List.of(new Beat(), new Beat()));
        services.startAsync().awaitHealthy();
        Thread.sleep(5500);
        services.stopAsync().awaitStopped(5, TimeUnit.SECONDS);

        var cache =
                CacheBuilder.newBuilder()
                        .expireAfterWrite(Duration.ofSeconds(1))
                        .build(CacheLoader.from(key -> "value " + key));
        cache.getUnchecked(1);
        Thread.sleep(1001);
        System.out.println("expired: " + (cache.getIfPresent(1) == null));

        var never = SettableFuture.create();
        try {
            Futures.withTimeout(never, Duration.ofSeconds(2), Executors.newScheduledThreadPool(1))
                    .get();
        } catch (ExecutionException e) {
            System.out.println(e.getCause().getClass().getSimpleName());
        }
        System.exit(0);
    }
}
