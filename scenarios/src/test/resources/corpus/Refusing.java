import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

class Refusing {
    @Entity
    static class Shard extends NodeEntity {
        private final boolean broken;
        private int served;

        @Invariant
        static boolean countsUp(Shard it) {
            return it.served >= 0;
        }

        Shard(boolean bug) {
            broken = bug && disk().get("opened", false);
        }

        @Override
        protected void start() {
            disk().put("opened", true);
            disk().sync();
        }

        private void check() throws RefusedException {
            if (broken) {
                throw new RefusedException("still loading");
            }
        }

        public String read(String key) throws RefusedException {
            check();
            return disk().get(key, "");
        }

        public String write(String key, String value) throws RefusedException {
            check();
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
                String key = "k" + random().nextInt(1_000_000);
                var server = all(Shard.class).get(Math.floorMod(key.hashCode(), 16));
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
