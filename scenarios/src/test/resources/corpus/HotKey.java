import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;

class HotKey {
    @Entity
    static class Shard extends NodeEntity {
        private final boolean broken;

        Shard(boolean bug) {
            broken = bug && disk().get("opened", false);
        }

        @Override
        protected void start() {
            disk().put("opened", true);
            disk().sync();
        }

        public String read(String key) throws java.io.IOException {
            if (broken) {
                throw new java.io.IOException("stale lock file");
            }
            work(ofMillis(5));
            return disk().get(key, "");
        }

        public String write(String key, String value) throws java.io.IOException {
            if (broken) {
                throw new java.io.IOException("stale lock file");
            }
            work(ofMillis(10));
            disk().put(key, value);
            disk().sync();
            return value;
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                String key = random().nextInt(10) < 8 ? "k0" : "k" + random().nextInt(40);
                var server = all(Shard.class).get(Math.floorMod(key.hashCode(), 8));
                var value = uniqueId();
                if (random().nextBoolean()) {
                    invoke(READ, key, () -> server.read(key));
                } else {
                    invoke(WRITE, key, value, () -> server.write(key, value));
                }
            }
        }
    }
}
