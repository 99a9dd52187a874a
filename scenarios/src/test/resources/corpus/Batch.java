import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

class Batch {
    @Entity
    static class Master extends NodeEntity {
        static final int TASKS = 150;
        private boolean finished = disk().keys("done").size() == TASKS;

        @Invariant(eventually = true)
        static boolean theJobFinishes(Master master) {
            return master.finished;
        }

        private final Map<Integer, Duration> leased = new HashMap<>();

        /// A task, -1 if all are leased, or -2 if the job is complete.
        public int take() {
            boolean open = false;
            for (int i = 0; i < TASKS; i++) {
                if (disk().get("done" + i, false)) {
                    continue;
                }
                open = true;
                if (!leased.containsKey(i) || uptime().compareTo(leased.get(i)) > 0) {
                    leased.put(i, uptime().plusSeconds(2));
                    return i;
                }
            }
            return open ? -1 : -2;
        }

        public boolean complete(int task) {
            disk().put("done" + task, true);
            disk().sync();
            finished = disk().keys("done").size() == TASKS;
            return true;
        }
    }

    @Entity
    static class Worker extends NodeEntity {
        @Override
        protected void start() {
            var master = all(Master.class).getFirst();
            while (true) {
                try {
                    int task = master.take();
                    if (task == -2) {
                        return;
                    }
                    if (task == -1) {
                        sleep(ofMillis(500));
                        continue;
                    }
                    work(random(ofMillis(100), ofMillis(400)));
                    master.complete(task);
                } catch (CallTimeoutException e) {
                    sleep(ofMillis(200));
                }
            }
        }
    }
}
