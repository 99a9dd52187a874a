import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.entity.Quorum;

import java.util.Collections;

class Abd {
    record Version(long number, String value) implements Comparable<Version> {
        @Override
        public int compareTo(Version o) {
            return number != o.number ? Long.compare(number, o.number) : value.compareTo(o.value);
        }
    }

    @Entity
    static class Replica extends NodeEntity {
        private final boolean fenced;

        Replica(boolean bug) {
            fenced = bug && disk().get("v", new Version(0, "")).number() > 0;
        }

        public Version get() throws RefusedException {
            if (fenced) {
                throw new RefusedException("not a member");
            }
            return disk().get("v", new Version(0, ""));
        }

        public boolean put(Version v) throws RefusedException {
            if (v.compareTo(get()) > 0) {
                disk().put("v", v);
                disk().sync();
            }
            return true;
        }
    }

    @Entity
    static class Client extends NodeEntity {
        private final Quorum<Replica> quorum = new Quorum<>(this, all(Replica.class));

        private String store(Version v) {
            quorum.call(r -> r.put(v));
            return v.value();
        }

        private Version newest() {
            return Collections.max(quorum.<Version>call(r -> r.get()));
        }

        @Override
        protected void start() {
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                var value = uniqueId();
                if (random().nextBoolean()) {
                    invoke(READ, "x", () -> store(newest()));
                } else {
                    invoke(
                            WRITE,
                            "x",
                            value,
                            () -> store(new Version(newest().number() + 1, value)));
                }
            }
        }
    }
}
