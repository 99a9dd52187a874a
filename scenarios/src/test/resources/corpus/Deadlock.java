import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

class Deadlock {
    @Entity
    static class Mutex extends NodeEntity {
        private String holder = "";

        public boolean lock(String who) {
            if (!await(ofMillis(800), () -> holder.isEmpty() || holder.equals(who))) {
                return false;
            }
            holder = who;
            return true;
        }

        public boolean unlock(String who) {
            if (holder.equals(who)) {
                holder = "";
            }
            return true;
        }

        @Invariant
        static boolean hasAName(Mutex it) {
            return it.holder != null;
        }
    }

    @Entity
    static class Worker extends NodeEntity {
        private final boolean reversed;

        Worker(boolean bug) {
            reversed = bug && disk().get("ran", false);
        }

        @Override
        protected void start() {
            disk().put("ran", true);
            disk().sync();
            var locks = reversed ? all(Mutex.class).reversed() : all(Mutex.class);
            while (true) {
                for (var lock : locks) {
                    while (!lock.lock(name())) {
                        log("waiting");
                    }
                    work(ofMillis(50));
                }
                for (var lock : locks) {
                    lock.unlock(name());
                }
                sleep(random(ofMillis(10), ofMillis(100)));
            }
        }
    }
}
