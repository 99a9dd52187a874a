import static io.faultline.model.history.Operation.*;

import static java.time.Duration.*;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.*;

import java.time.*;
import java.util.*;

class Members {
    @Entity
    static class Member extends NodeEntity {
        private final FailureDetector<Member> detector =
                FailureDetector.timeout(this, others(Member.class), ofSeconds(1), ofSeconds(2));

        Member(boolean bug) {
            if (!bug) detector.readmit();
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
