import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.FailureDetector;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;

class Members {
    @Entity
    static class Member extends NodeEntity {
        private final FailureDetector<Member> detector =
                FailureDetector.timeout(this, others(Member.class), ofSeconds(1), ofSeconds(2));

        Member(boolean bug) {
            if (!bug) {
                detector.readmit();
            }
            detector.quorum(2);
        }

        @Override
        protected void start() {
            every(ofMillis(300), () -> others(Member.class).forEach(peer -> peer.beat(this)));
        }

        public void beat(Member from) {
            detector.heard(from);
        }

        @Invariant
        static boolean neverListsItself(Member it) {
            return !it.detector.live().contains(it);
        }
    }
}
