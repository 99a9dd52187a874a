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
        private int remainingReads;

        Server(int reads) {
            remainingReads = reads;
        }

        public String read() throws RefusedException {
            if (index() > 0 || remainingReads-- <= 0) {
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

    private static Answer progress(long seed, int reads) {
        var result =
                InlineRuns.run(
                        """
                        seed: %s
                        entities:
                          server: { class: %2$s$$Server, replicas: 3, reads: %3$s }
                          client: { class: %2$s$$Client, replicas: 4 }
                        phases: { warmup: 5s, chaos: 10s, quiet: 10s }
                        """,
                        seed, UsualRefusalsTest.class.getName(), reads);
        return InlineRuns.judgement(result, "clients make progress").answer();
    }

    @Test
    void aSteadyShareOfRefusalsHolds() {
        assertThat(LongStream.rangeClosed(1, 20).mapToObj(it -> progress(it, Integer.MAX_VALUE)))
                .containsOnly(Answer.HELD);
    }

    @Test
    void aLeaderThatBeginsToRefuseEveryCallDoesNot() {
        assertThat(progress(1, 100)).isEqualTo(Answer.VIOLATED);
    }
}
