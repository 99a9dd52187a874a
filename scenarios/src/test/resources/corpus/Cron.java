import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.NodeEntity;

class Cron {
    @Entity
    static class Store extends NodeEntity {
        public String read(String key) {
            return disk().get(key, "");
        }

        public String write(String key, String value) {
            disk().put(key, value);
            disk().sync();
            return value;
        }
    }

    @Entity
    static class Backup extends NodeEntity {
        @Override
        protected void start() {
            var store = all(Store.class).getFirst();
            while (true) { // copies 40 keys, then rests for a minute
                for (int i = 0; i < 40; ) {
                    try {
                        disk().put("k" + i, store.read("k" + i));
                        i++;
                    } catch (CallTimeoutException e) {
                        log("again");
                    }
                    sleep(ofMillis(200));
                }
                disk().sync();
                sleep(ofSeconds(60));
            }
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                String key = "k" + random().nextInt(40);
                var server = all(Store.class).getFirst();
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
