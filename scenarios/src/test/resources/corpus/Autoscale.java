import static io.faultline.model.history.Operation.READ;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

class Autoscale {
    @Entity
    static class Worker extends NodeEntity {
        @Override
        protected void start() {
            every(ofMillis(250), () -> all(Balancer.class).getFirst().ready(this));
        }

        public String read(String key) {
            work(ofMillis(20));
            return "";
        }
    }

    @Entity
    static class Balancer extends NodeEntity {
        private final Map<Worker, Duration> heard = new TreeMap<>();
        private int size = disk().get("size", 2);
        private int calls;
        private int next;

        @Invariant
        static boolean keepsTwo(Balancer balancer) {
            return balancer.size >= 2;
        }

        @Override
        protected void start() {
            var workers = all(Worker.class);
            every(
                    ofSeconds(2),
                    () -> {
                        int wanted = Math.clamp(calls / 20 + 1, 2, workers.size());
                        calls = 0;
                        size = wanted > size ? wanted : Math.max(wanted, size - 1);
                        disk().put("size", size);
                        disk().sync();
                        for (var worker : workers) {
                            if (worker.index() >= 2) {
                                if (worker.index() < size) {
                                    startNode(worker);
                                } else if (worker.index() > size || wanted == size) {
                                    after(ofMillis(500), () -> stopNode(worker));
                                }
                            }
                        }
                    });
        }

        public void ready(Worker worker) {
            heard.put(worker, uptime());
        }

        public String read(String key) throws RefusedException {
            calls++;
            var live =
                    heard.keySet().stream()
                            .filter(w ->
                                    w.index() < size
                                            && uptime().minus(heard.get(w)).toMillis() < 800)
                            .toList();
            if (live.isEmpty()) {
                throw new RefusedException("no worker");
            }
            return live.get(next++ % live.size()).read(key);
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            var balancer = all(Balancer.class).getFirst();
            sleep(ofSeconds(1));
            while (true) {
                long t = uptime().toSeconds();
                sleep(
                        t >= 6 && t < 16
                                ? random(ofMillis(20), ofMillis(80))
                                : random(ofMillis(150), ofMillis(450)));
                invoke(READ, "x", () -> balancer.read("x"));
            }
        }
    }
}
