import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

class Followers {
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
            if (index() % 3 != 0) {
                throw new RefusedException("follower");
            }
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
                int n = random().nextInt(1_000_000);
                int first = random().nextInt(3);
                for (int i = 0; i < 3; i++) { // tries the replicas of the key's group in turn
                    var server = all(Shard.class).get(n % 8 * 3 + (first + i) % 3);
                    var value = uniqueId();
                    if (random().nextBoolean()
                            ? invoke(READ, "k" + n, () -> server.read("k" + n))
                            : invoke(WRITE, "k" + n, value, () -> server.write("k" + n, value))) {
                        break;
                    }
                }
            }
        }
    }
}
