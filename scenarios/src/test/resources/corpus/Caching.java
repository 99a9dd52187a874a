import static io.faultline.model.history.Operation.READ;

import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

import java.util.HashMap;
import java.util.Map;

class Caching {
    @Entity
    static class Origin extends NodeEntity {
        public String fetch(String key) {
            work(ofMillis(20));
            return "";
        }
    }

    @Entity
    static class Cache extends NodeEntity {
        private final Map<String, String> entries = new HashMap<>();

        @Invariant
        static boolean isBounded(Cache cache) {
            return cache.entries.size() <= 150;
        }

        public String read(String key) {
            if (!entries.containsKey(key)) {
                var value = all(Origin.class).getFirst().fetch(key);
                entries.put(key, value);
            }
            return entries.get(key);
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            var cache = all(Cache.class).getFirst();
            while (true) {
                sleep(random(ofMillis(50), ofMillis(150)));
                var key = "k" + random().nextInt(150);
                invoke(READ, key, () -> cache.read(key));
            }
        }
    }
}
