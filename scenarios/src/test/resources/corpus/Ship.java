import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

import java.time.Duration;

class Ship {
    /** Ships ten records a second. One timeout slows it down for good. */
    @Entity
    static class Shipper extends NodeEntity {
        private final Duration after;
        private final boolean alarm;
        private Duration pause = Duration.ofMillis(100);
        private int sent;

        Shipper(Duration after, boolean alarm) {
            this.after = after;
            this.alarm = alarm;
        }

        @Override
        protected void start() {
            after(pause, this::ship);
            every(
                    Duration.ofMillis(200),
                    () -> {
                        if (alarm && pause.equals(after)) {
                            all(Store.class).getFirst().complain();
                        }
                    });
        }

        private void ship() {
            try {
                all(Store.class).getFirst().put(sent);
                sent++;
            } catch (io.faultline.model.entity.CallTimeoutException e) {
                pause = after; // the defect: it is never reset
            }
            after(pause, this::ship);
        }
    }

    @Entity
    static class Store extends NodeEntity {
        private int newest;

        public int put(int record) {
            newest = Math.max(newest, record);
            return newest;
        }

        public void complain() {}

        @Invariant
        static boolean isNotNegative(Store store) {
            return store.newest >= 0;
        }
    }
}
