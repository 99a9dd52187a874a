package io.faultline.scenario.judge;

import static io.faultline.model.history.Operation.READ;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.stream.LongStream;

/// A client that picks its server at random is refused by every follower.
class UsualRefusalsTest {

    @Entity
    static class Server extends NodeEntity {
        private final boolean isDefective;
        private boolean isLeader;

        /// @param isDefective whether the leader forgets its role when it restarts
        Server(boolean isDefective) {
            this.isDefective = isDefective;
        }

        @Override
        protected void start() {
            isLeader = index() == 0 && !(isDefective && disk().get("started", false));
            disk().put("started", true);
            disk().sync();
        }

        public String read() throws RefusedException {
            if (!isLeader) {
                throw new RefusedException("not the leader");
            }
            return "";
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            var servers = all(Server.class);
            while (true) {
                sleep(Duration.ofMillis(200));
                invoke(READ, "x", servers.get(random().nextInt(servers.size()))::read);
            }
        }
    }

    private static Answer answer(long seed, boolean isDefective) {
        var result =
                InlineRuns.run(
                        """
                        seed: %s
                        entities:
                          server: { class: %2$s$$Server, replicas: 3, isDefective: %3$s }
                          client: { class: %2$s$$Client, replicas: 4 }
                        phases: { warmup: 5s, chaos: 10s, quiet: 10s }
                        faults: [{ at: 2s, for: 1s, crash: { nodes: [server1] } }]
                        expect: { never: [unplanned-exit] }
                        """,
                        seed, UsualRefusalsTest.class.getName(), isDefective);
        return result.verdict().answer();
    }

    @Test
    void aSteadyShareOfRefusalsHolds() {
        assertThat(LongStream.rangeClosed(1, 10).mapToObj(it -> answer(it, false)))
                .containsOnly(Answer.HELD);
    }

    @Test
    void aLeaderThatBeginsToRefuseEveryCallDoesNot() {
        assertThat(answer(1, true)).isEqualTo(Answer.VIOLATED);
    }
}
