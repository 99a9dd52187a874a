import static io.faultline.model.history.Operation.ADD;

import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

class Jobs {
    @Entity
    static class Broker extends NodeEntity {
        private final Map<String, Duration> hidden = new HashMap<>();

        @Invariant
        static boolean isBounded(Broker it) {
            return it.hidden.size() < 1000;
        }

        public boolean add(String job) {
            disk().put("j" + job, true);
            disk().sync();
            return true;
        }

        public Optional<String> receive() {
            for (var key : disk().keys("j")) {
                if (!hidden.containsKey(key) || uptime().compareTo(hidden.get(key)) >= 0) {
                    hidden.put(key, uptime().plusSeconds(5));
                    return Optional.of(key);
                }
            }
            return Optional.empty();
        }

        public boolean ack(String key) {
            hidden.remove(key);
            disk().put(key, null);
            disk().sync();
            return true;
        }
    }

    @Entity
    static class Consumer extends NodeEntity {
        private final boolean bug;

        Consumer(boolean bug) {
            this.bug = bug;
        }

        @Override
        protected void start() {
            var broker = all(Broker.class).getFirst();
            while (true) {
                try {
                    var job = broker.receive();
                    if (job.isEmpty()) {
                        sleep(ofMillis(200));
                        continue;
                    }
                    if (bug && job.get().startsWith("jpoison")) {
                        exit("cannot parse the job");
                    }
                    work(random(ofMillis(20), ofMillis(100)));
                    broker.ack(job.get());
                } catch (CallTimeoutException e) {
                    sleep(ofMillis(200));
                }
            }
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            var broker = all(Broker.class).getFirst();
            for (int i = 0; ; i++) {
                sleep(random(ofMillis(50), ofMillis(250)));
                var job = (i == 60 && index() == 0 ? "poison" : "") + uniqueId();
                invoke(ADD, "jobs", job, () -> broker.add(job));
            }
        }
    }
}
