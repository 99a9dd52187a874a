import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallPolicy;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.entity.PeerCall;

class Pool {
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
    static class Api extends NodeEntity {
        private final boolean bug;
        private final CallPolicy policy =
                new CallPolicy(this).timeout(ofMillis(300)).breaker(5, ofSeconds(5), 2);
        private int free = 2;

        Api(boolean bug) {
            this.bug = bug;
        }

        private String withConnection(PeerCall<Store, String, RuntimeException> call)
                throws RefusedException {
            if (!await(ofSeconds(2), () -> free > 0)) {
                throw new RefusedException("pool exhausted");
            }
            free--;
            try {
                var result = policy.call(all(Store.class).getFirst(), call);
                free++;
                return result;
            } catch (CallTimeoutException e) {
                if (!bug) {
                    free++;
                }
                throw e;
            }
        }

        public String read(String key) throws RefusedException {
            return withConnection(store -> store.read(key));
        }

        public String write(String key, String value) throws RefusedException {
            return withConnection(store -> store.write(key, value));
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            while (true) {
                sleep(random(ofMillis(50), ofMillis(250)));
                String key = "x";
                var server = all(Api.class).get(random().nextInt(2));
                var value = uniqueId();
                if (random().nextBoolean()) {
                    invoke(READ, key, () -> server.read(key));
                } else {
                    invoke(WRITE, key, value, () -> server.write(key, value));
                }
            }
        }
    }
}
