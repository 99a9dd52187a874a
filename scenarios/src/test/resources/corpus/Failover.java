import static io.faultline.model.history.Operation.READ;

import static java.time.Duration.ofMillis;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallPolicy;
import io.faultline.model.entity.NodeEntity;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

class Failover {
    @Entity
    static class Store extends NodeEntity {
        public String read(String key) {
            return disk().get(key, "");
        }

        public String write(String key, String value) {
            disk().put(key, value);
            disk().sync();
            return value;
        }
    }

    @Entity
    static class Web extends NodeEntity {
        public String read(String key) {
            return all(Store.class).getFirst().read(key);
        }
    }

    @Entity
    static class Client extends NodeEntity {
        private final CallPolicy policy = new CallPolicy(this).timeout(ofMillis(300)).retries(2);

        @Override
        protected void start() {
            var webs = new ArrayList<>(all(Web.class));
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                Collections.rotate(webs, 1);
                invoke(READ, "x", () -> policy.call(List.copyOf(webs), web -> web.read("x")));
            }
        }
    }
}
