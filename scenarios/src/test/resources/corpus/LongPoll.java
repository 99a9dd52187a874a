import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

class LongPoll {
    @Entity
    static class Config extends NodeEntity {
        private long version = disk().get("version", 0L);

        public long publish() {
            disk().put("version", ++version);
            disk().sync();
            return version;
        }

        /// Answers at a change, or after 10 s with the same version.
        public long poll(long since) {
            await(ofSeconds(10), () -> version != since);
            return version;
        }
    }

    @Entity
    static class Watcher extends NodeEntity {
        private final boolean bug;
        private long seen;

        @Invariant
        static boolean noneIsNegative(Watcher watcher) {
            return watcher.seen >= 0;
        }

        Watcher(boolean bug) {
            this.bug = bug;
        }

        @Override
        protected void start() {
            var config = all(Config.class).getFirst();
            while (true) {
                try {
                    seen = withTimeout(ofSeconds(12), () -> config.poll(seen));
                } catch (CallTimeoutException e) {
                    if (bug) {
                        return;
                    }
                    sleep(ofMillis(500));
                }
            }
        }
    }

    @Entity
    static class Admin extends NodeEntity {
        @Override
        protected void start() {
            var config = all(Config.class).getFirst();
            while (true) {
                sleep(random(ofMillis(200), ofSeconds(3)));
                try {
                    config.publish();
                } catch (CallTimeoutException e) {
                    log("publish failed");
                }
            }
        }
    }
}
