import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.NodeEntity;

import java.time.Duration;

class Handover {
    @Entity
    static class Locks extends NodeEntity {
        private String holder = disk().get("holder", "");
        private Duration until = ofSeconds(3); // a restart extends the lease

        public boolean acquire(String who) {
            if (!holder.isEmpty() && !holder.equals(who) && uptime().compareTo(until) < 0) {
                return false;
            }
            until = uptime().plusSeconds(3);
            if (!holder.equals(who)) {
                holder = who;
                disk().put("holder", who);
                disk().sync();
            }
            return true;
        }

        public boolean release(String who) {
            if (holder.equals(who)) {
                holder = "";
                disk().put("holder", "");
                disk().sync();
            }
            return true;
        }
    }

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
    static class Node extends NodeEntity {
        private final boolean bug;
        private Duration valid = ZERO;
        private Duration since = ZERO;

        Node(boolean bug) {
            this.bug = bug;
        }

        @Override
        protected void start() {
            var locks = all(Locks.class).getFirst();
            become("standby");
            while (true) {
                var asked = uptime();
                try {
                    if (locks.acquire(name())) {
                        if (!is("leader")) {
                            since = asked;
                        }
                        valid = asked.plusSeconds(2);
                        become("leader");
                    } else {
                        become("standby");
                    }
                    if (is("leader")
                            && uptime().minus(since).toSeconds() >= 8) { // hands over voluntarily
                        become("standby");
                        locks.release(name());
                        sleep(ofSeconds(2));
                    }
                } catch (CallTimeoutException e) {
                    if (uptime().compareTo(valid) > 0) {
                        become("standby");
                    }
                    if (bug) {
                        become("standby");
                        return;
                    }
                }
                sleep(ofMillis(500));
            }
        }

        private Store store() throws RefusedException {
            if (!is("leader") || uptime().compareTo(valid) > 0) {
                throw new RefusedException("not the leader");
            }
            return all(Store.class).getFirst();
        }

        public String read(String key) throws RefusedException {
            return store().read(key);
        }

        public String write(String key, String value) throws RefusedException {
            return store().write(key, value);
        }
    }

    @Entity
    static class Client extends NodeEntity {
        private int target;

        @Override
        protected void start() {
            var nodes = all(Node.class);
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                var node = nodes.get(target);
                var value = uniqueId();
                boolean ok =
                        random().nextBoolean()
                                ? invoke(READ, "x", () -> node.read("x"))
                                : invoke(WRITE, "x", value, () -> node.write("x", value));
                if (!ok) {
                    target = (target + 1) % nodes.size();
                }
            }
        }
    }
}
