import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.entity.NodeTimer;

import java.time.Duration;
import java.util.List;

class Trickle {
    @Entity
    static class Peer extends NodeEntity {
        private int version = disk().get("version", 0);
        private Duration interval = ofMillis(100);
        private NodeTimer timer;

        @Invariant(eventually = true)
        static boolean allAgree(List<Peer> peers) {
            return peers.stream().allMatch(it -> it.version == peers.getFirst().version);
        }

        @Override
        protected void start() {
            schedule();
            if (index() == 0) {
                for (int v = version + 1; v <= 12; v++) {
                    sleep(ofSeconds(1));
                    adopt(v);
                }
            }
        }

        private void schedule() {
            timer =
                    after(
                            random(interval.dividedBy(2), interval),
                            () -> {
                                others(Peer.class).forEach(peer -> peer.announce(version));
                                if (interval.toSeconds() < 4) {
                                    interval = interval.multipliedBy(2);
                                }
                                schedule();
                            });
        }

        private void adopt(int v) {
            version = v;
            reset();
            disk().put("version", v);
            disk().sync();
        }

        private void reset() {
            if (interval.toMillis() > 100) {
                interval = ofMillis(100);
                timer.cancel();
                schedule();
            }
        }

        public void announce(int v) {
            if (v > version) {
                adopt(v);
            } else if (v < version) {
                reset();
            }
        }
    }
}
