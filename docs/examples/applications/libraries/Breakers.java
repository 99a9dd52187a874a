import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.github.resilience4j.bulkhead.ThreadPoolBulkhead;
import io.github.resilience4j.bulkhead.ThreadPoolBulkheadConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.timelimiter.TimeLimiter;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/// Resilience4j: a circuit breaker, retries, a rate limiter, a time limiter and a bulkhead.
class Breakers {

    public static void main(String[] arguments) throws Exception {
        breaks();
        retries();
        limits();
        isFull();
        System.exit(0);
    }

    private static void breaks() throws InterruptedException {
        var breaker =
                CircuitBreaker.of(
                        "breaker",
                        CircuitBreakerConfig.custom()
                                .minimumNumberOfCalls(4)
                                .waitDurationInOpenState(Duration.ofSeconds(10))
                                .automaticTransitionFromOpenToHalfOpenEnabled(true)
                                .build());
        for (int i = 0; i < 6; i++) {
            try {
                breaker.executeRunnable(Breakers::fail);
            } catch (RuntimeException e) {
                System.out.println(e.getClass().getSimpleName() + ", " + breaker.getState());
            }
        }
        Thread.sleep(10_100);
        System.out.println(breaker.getState());
    }

    private static void fail() {
        throw new IllegalStateException("no answer");
    }

    private static void retries() {
        var calls = new AtomicInteger();
        var backOff = IntervalFunction.ofExponentialRandomBackoff(500, 2);
        var config = RetryConfig.custom().maxAttempts(4).intervalFunction(backOff).build();
        Retry.of("retry", config)
                .executeRunnable(() -> {
                    if (calls.incrementAndGet() < 4) {
                        fail();
                    }
                });
        System.out.println("answered at call " + calls);
    }

    private static void limits() throws Exception {
        var config =
                RateLimiterConfig.custom()
                        .limitForPeriod(10)
                        .limitRefreshPeriod(Duration.ofSeconds(1))
                        .build();
        var limiter = RateLimiter.of("limiter", config);
        long begin = System.nanoTime();
        for (int i = 0; i < 31; i++) {
            limiter.acquirePermission();
        }
        System.out.println("31 permits took " + seconds(begin) + " s");
        begin = System.nanoTime();
        try {
            TimeLimiter.of(Duration.ofSeconds(2)).executeFutureSupplier(CompletableFuture::new);
        } catch (TimeoutException e) {
            System.out.println("given up after " + seconds(begin) + " s");
        }
    }

    private static long seconds(long since) {
        return Math.round((System.nanoTime() - since) / 1e9);
    }

    private static void isFull() {
        var config =
                ThreadPoolBulkheadConfig.custom()
                        .maxThreadPoolSize(2)
                        .coreThreadPoolSize(2)
                        .queueCapacity(2)
                        .build();
        var pool = ThreadPoolBulkhead.of("pool", config);
        int refused = 0;
        for (int i = 0; i < 9; i++) {
            try {
                pool.executeRunnable(() -> java.util.concurrent.locks.LockSupport.parkNanos(1));
            } catch (BulkheadFullException e) {
                refused++;
            }
        }
        System.out.println(refused + " of 9 refused");
    }
}
