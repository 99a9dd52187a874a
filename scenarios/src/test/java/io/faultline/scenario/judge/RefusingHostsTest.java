package io.faultline.scenario.judge;

import static io.faultline.model.history.Operation.READ;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;
import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @Test
    void aShardThatKeepsRefusingDoesNotHold() {
        assertShard7IsNamed(run(1, "conflicts: 0.05, refusals: 1, reload: 1h", false));
    }

    /// By chance, such a shard also accepts several calls in a row.
    @ParameterizedTest
    @Tag("extended")
    @CsvSource({"1, 0", "2, 0", "1, 0.02", "2, 0.02"})
    void aShardThatKeepsRefusingSomeCallsDoesNotHold(long seed, double conflicts) {
        assertShard7IsNamed(
                run(seed, "conflicts: %s, refusals: 0.6, reload: 1h".formatted(conflicts), false));
    }

    private static void assertShard7IsNamed(Result result) {
        var end = InlineRuns.judgement(result, "the system ends healthy");

        assertThat(end.answer()).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(end.finding()).containsPattern("shard7 refused \\d+ of its last \\d+ requests");
    }

    @ParameterizedTest
    @CsvSource({"0, 5s, false", "0.05, 0s, false", "0.3, 0s, false", "0.1, 1h, true"})
    void refusalsThatEndAreUsualOrOnlyRedirectACallHold(
            double conflicts, String reload, boolean followsRedirects) {
        var shard = "conflicts: %s, refusals: 1, reload: %s".formatted(conflicts, reload);
        for (int seed = 1; seed <= SEEDS; seed++) {
            var verdict = run(seed, shard, followsRedirects).verdict();

            assertThat(verdict.answer()).as("%s", verdict).isEqualTo(Answer.HELD);
        }
    }
}
