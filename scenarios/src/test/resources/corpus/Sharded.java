import static io.faultline.model.history.Operation.WRITE;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.FailureDetector;
import io.faultline.model.entity.NodeEntity;

import java.time.Duration;
import java.util.List;

/// A router sends each key to its shard. With `failover`, it moves the keys of a failed shard to
/// the next one.
class Sharded {
    @Entity
    static class Shard extends NodeEntity {
        @Override
        protected void start() {
            every(Duration.ofMillis(250), () -> all(Router.class).getFirst().heartbeat(this));
        }

        public String write(String value) {
            return value;
        }
    }

    @Entity
    static class Router extends NodeEntity {
        private final List<Shard> shards = all(Shard.class);
        private final FailureDetector<Shard> detector =
                FailureDetector.timeout(this, shards, Duration.ofMillis(500), Duration.ofSeconds(1))
                        .readmit();
        private final boolean failover;

        Router(boolean failover) {
            this.failover = failover;
        }

        public void heartbeat(Shard shard) {
            detector.heard(shard);
        }

        public String write(int key, String value) {
            for (int tries = 0;
                    failover
                            && tries < shards.size()
                            && !detector.isLive(shards.get(key % shards.size()));
                    tries++) {
                key++;
            }
            return shards.get(key % shards.size()).write(value);
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            every(
                    Duration.ofMillis(100),
                    () ->
                            after(
                                    Duration.ZERO,
                                    () -> {
                                        int key = random().nextInt(5);
                                        var value = uniqueId();
                                        invoke(
                                                WRITE,
                                                "k" + key,
                                                value,
                                                () ->
                                                        all(Router.class)
                                                                .getFirst()
                                                                .write(key, value));
                                    }));
        }
    }
}
