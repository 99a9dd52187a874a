import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;

class Compaction {
    @Entity
    static class Store extends NodeEntity {
        private int writes;

        public String read(String key) {
            return disk().get(key, "");
        }

        public String write(String key, String value) {
            disk().put(key, value);
            disk().sync();
            if (++writes % 60 == 0) {
                after(ZERO, () -> work(ofMillis(1500)));
            } // a compaction blocks it
            return value;
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                String key = "x";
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
