import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

class TwoPhase {
    enum Outcome {
        PENDING,
        COMMITTED,
        ABORTED
    }

    @Entity
    static class Part extends NodeEntity {
        private final boolean bug;

        Part(boolean bug) {
            this.bug = bug;
        }

        @Override
        protected void start() {
            if (!bug) {
                every(
                        ofMillis(500),
                        () -> {
                            for (var lock : List.copyOf(disk().keys("lock"))) {
                                String tx = disk().get(lock, "");
                                if (tx.isEmpty()) {
                                    continue;
                                }
                                try {
                                    if (all(Coordinator.class).getFirst().outcome(tx)
                                            != Outcome.PENDING) {
                                        finish(tx, lock.substring(4));
                                    }
                                } catch (CallTimeoutException e) {
                                    return;
                                }
                            }
                        });
            }
        }

        public boolean prepare(String tx, String key) {
            if (!disk().get("lock" + key, "").isEmpty()) {
                return false;
            }
            disk().put("lock" + key, tx);
            disk().sync();
            return true;
        }

        public void finish(String tx, String key) {
            if (disk().get("lock" + key, "").equals(tx)) {
                disk().put("lock" + key, null);
                disk().sync();
            }
        }
    }

    @Entity
    static class Coordinator extends NodeEntity {
        private final Set<String> open = new HashSet<>();

        @Invariant
        static boolean isBounded(Coordinator it) {
            return it.open.size() < 1000;
        }

        public Outcome outcome(String tx) {
            return open.contains(tx) ? Outcome.PENDING : disk().get(tx, Outcome.ABORTED);
        }

        public String write(String key, String tx) throws RefusedException {
            open.add(tx);
            boolean yes = true;
            try {
                for (var part : all(Part.class)) {
                    yes = yes && part.prepare(tx, key);
                }
            } catch (CallTimeoutException e) {
                yes = false;
            }
            if (yes) {
                disk().put(tx, Outcome.COMMITTED);
                disk().sync();
            }
            open.remove(tx);
            all(Part.class).forEach(part -> part.finish(tx, key));
            if (!yes) {
                throw new RefusedException("conflict");
            }
            return tx;
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            var coordinator = all(Coordinator.class).getFirst();
            while (true) {
                sleep(random(ofMillis(20), ofMillis(150)));
                var key = "k" + random().nextInt(8);
                var tx = uniqueId();
                invoke(WRITE, key, tx, () -> coordinator.write(key, tx));
            }
        }
    }
}
