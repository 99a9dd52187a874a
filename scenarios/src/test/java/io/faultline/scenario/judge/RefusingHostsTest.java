package io.faultline.scenario.judge;

import static io.faultline.model.history.Operation.READ;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;
import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;

/// One of twenty shards that keeps refusing is found, although no client sees many refusals.
class RefusingHostsTest {

    private static final int SEEDS = 3;

    /// After a restart, it refuses a share of its calls for some time.
    @Entity
    static class Shard extends NodeEntity {
        private final double conflicts;
        private final double refusals;
        private final Duration reload;
        private boolean isReloading;

        Shard(double conflicts, double refusals, Duration reload) {
            this.conflicts = conflicts;
            this.refusals = refusals;
            this.reload = reload;
        }

        @Override
        protected void start() {
            isReloading = disk().get("started", false);
            disk().put("started", true);
            disk().sync();
            after(reload, () -> isReloading = false);
        }

        public String read() throws RefusedException {
            if (random().nextDouble() < (isReloading ? refusals : conflicts)) {
                throw new RefusedException(isReloading ? "try another shard" : "conflict");
            }
            return "";
        }
    }

    @Entity
    static class Client extends NodeEntity {
        private final boolean followsRedirects;

        Client(boolean followsRedirects) {
            this.followsRedirects = followsRedirects;
        }

        @Override
        protected void start() {
            var shards = all(Shard.class);
            while (true) {
                sleep(Duration.ofMillis(200));
                var shard = shards.get(random().nextInt(shards.size()));
                invoke(
                        READ,
                        "x",
                        () -> {
                            try {
                                return shard.read();
                            } catch (RefusedException e) {
                                if (!followsRedirects || "conflict".equals(e.getMessage())) {
                                    throw e;
                                }
                                return shards.getFirst().read();
                            }
                        });
            }
        }
    }

    private static Result run(long seed, String shard, boolean followsRedirects) {
        return InlineRuns.run(
                """
                seed: %s
                entities:
                  shard: { class: %2$s$$Shard, replicas: 20, %3$s }
                  client: { class: %2$s$$Client, replicas: 8, followsRedirects: %4$s }
                phases: { warmup: 2s, chaos: 2s, quiet: 6s }
                faults: [{ at: 1s, for: 100ms, crash: { nodes: [shard7] } }]
                expect: { never: [unplanned-exit] }
                """,
                seed, RefusingHostsTest.class.getName(), shard, followsRedirects);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShardThatKeepsRefusingViolatesLiveness(boolean followsRedirects) {
        var result = run(1, "conflicts: 0.05, refusals: 1, reload: 1h", followsRedirects);
        var end = InlineRuns.judgement(result, "the system ends healthy");

        assertThat(end.answer()).isEqualTo(Answer.VIOLATED);
        assertThat(end.finding()).contains("calls to shard7 were refused");
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 5s", "0.05, 1, 0s", "0.3, 1, 0s", "0, 0.6, 1h"})
    void refusalsThatEndOrAlternateWithAnswersHold(
            double conflicts, double refusals, String reload) {
        var shard =
                "conflicts: %s, refusals: %s, reload: %s".formatted(conflicts, refusals, reload);
        for (int seed = 1; seed <= SEEDS; seed++) {
            var verdict = run(seed, shard, false).verdict();

            assertThat(verdict.answer()).as("%s", verdict).isEqualTo(Answer.HELD);
        }
    }
}
