import static io.faultline.model.history.Operation.ADD;

import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;

class Stealing {
    @Entity
    static class Worker extends NodeEntity {
        private final ArrayDeque<String> queue = new ArrayDeque<>();

        @Invariant
        static boolean noJobTwice(Worker worker) {
            return new HashSet<>(worker.queue).size() == worker.queue.size();
        }

        @Override
        protected void start() {
            var peers = others(Worker.class);
            while (true) {
                if (queue.poll() != null) {
                    sleep(random(ofMillis(50), ofMillis(250)));
                    continue;
                }
                try {
                    var job = peers.get(random().nextInt(peers.size())).steal();
                    if (job.isPresent()) {
                        queue.add(job.get());
                    } else {
                        await(ofMillis(200), () -> !queue.isEmpty());
                    }
                } catch (CallTimeoutException e) {
                    log("no answer");
                }
            }
        }

        public Optional<String> steal() {
            return Optional.ofNullable(queue.pollLast());
        }

        public boolean submit(String job) {
            queue.add(job);
            return true;
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            var first = all(Worker.class).getFirst();
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                var job = uniqueId();
                invoke(ADD, "jobs", job, () -> first.submit(job));
            }
        }
    }
}
