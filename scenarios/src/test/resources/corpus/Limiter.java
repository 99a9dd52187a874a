import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;

class Limiter {
    @Entity
    static class Api extends NodeEntity {
        private final boolean bug;
        private double tokens = 50; // a burst of 50, then 10 a second
        private long last;

        Api(boolean bug) {
            this.bug = bug;
            last = clock();
        }

        private long clock() {
            return bug ? now().toEpochMilli() : uptime().toMillis();
        }

        private void admit() throws RefusedException {
            tokens = Math.min(50, tokens + (clock() - last) / 100.0);
            last = clock();
            if (tokens < 1) {
                throw new RefusedException("429");
            }
            tokens--;
        }

        public String read(String key) throws RefusedException {
            admit();
            return disk().get(key, "");
        }

        public String write(String key, String value) throws RefusedException {
            admit();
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
                String key = "x";
                var server = all(Api.class).getFirst();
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
