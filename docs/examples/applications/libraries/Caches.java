import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/// Caffeine: a cache with a limit, whose entries expire, and one with weak values.
class Caches {

    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly") // Collection is under test.
    public static void main(String[] arguments) throws Exception {
        var removed = new AtomicInteger();
        var cache =
                Caffeine.newBuilder()
                        .maximumSize(100)
                        .expireAfterWrite(Duration.ofSeconds(10))
                        .scheduler(Scheduler.systemScheduler())
                        .removalListener((key, value, why) -> removed.incrementAndGet())
                        .<Integer, String>build();
        for (int i = 0; i < 1000; i++) {
            cache.put(i, "value " + i);
        }
        cache.cleanUp();
        System.out.println("has " + cache.estimatedSize());
        Thread.sleep(12_000);
        System.out.println("has " + cache.estimatedSize() + " after " + removed + " were removed");

        var weak = Caffeine.newBuilder().weakValues().build();
        weak.put(1, new Object());
        System.gc();
        weak.cleanUp();
        System.out.println("has " + weak.estimatedSize() + " that nothing else reaches");
    }
}
