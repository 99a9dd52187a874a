import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.NodeEntity;

class Migration {
    @Entity
    static class Db extends NodeEntity {
        public String read(String key) {
            return disk().get(key, "");
        }

        public String write(String key, String value) {
            disk().put(key, value);
            disk().sync();
            return value;
        }

        /// Rewrites one batch of rows; false once all are rewritten.
        public boolean backfill() {
            int done = disk().get("batches", 0);
            if (done == 100) {
                return false;
            }
            work(ofMillis(10));
            disk().put("batches", done + 1);
            disk().sync();
            return true;
        }
    }

    @Entity
    static class Migrator extends NodeEntity {
        @Override
        protected void start() {
            while (true) {
                try {
                    if (!all(Db.class).getFirst().backfill()) {
                        return;
                    }
                } catch (CallTimeoutException e) {
                    log("again");
                }
                sleep(ofMillis(100));
            }
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                String key = "x";
                var server = all(Db.class).getFirst();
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
