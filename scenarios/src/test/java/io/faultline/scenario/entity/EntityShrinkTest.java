package io.faultline.scenario.entity;

import static io.faultline.scenario.entity.EntityRuns.example;
import static io.faultline.scenario.entity.EntityRuns.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.observation.EntityObserved;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.shrink.Shrink;
import io.faultline.scenario.shrink.ShrinkReport;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Optional;

/// Shrinking keeps the faults that a failure of entities needs, and no others.
@Tag("extended")
class EntityShrinkTest {
    static class Account extends NodeEntity {
        private int deposits;

        Account() {
            after(Duration.ofSeconds(1), () -> others(Account.class).forEach(Account::deposit));
        }

        public void deposit() {
            deposits++;
        }

        @Invariant
        static boolean isPaidOnce(Account account) {
            return account.deposits < 2;
        }
    }

    static class Forgetful extends NodeEntity {
        private final int starts = disk().get("starts", 0) + 1;

        @Override
        protected void start() {
            disk().put("starts", starts);
            disk().sync();
        }

        @Invariant
        static boolean restartsAtMostOnce(Forgetful entity) {
            return entity.starts < 3;
        }
    }

    private static Shrink.Shrunk shrink(Scenario scenario) {
        return Shrink.of(scenario, Optional.empty(), new LocalEngine(1), 1, () -> false)
                .orElseThrow();
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("verdicts")
    @CsvSource({"unsynced-vote, 41", "local-read, 1527"})
    void aFailureAmongDozensOfFaultsBecomesAFewEarlySteps(String bug, long seed) {
        var shrunk = shrink(example("raft").with("bug", bug).scenario().withSeed(seed));

        assertThat(shrunk.original().faults()).hasSizeGreaterThan(20);
        assertThat(shrunk.scenario().faults()).hasSizeBetween(1, 5);
        assertThat(
                        shrunk.run().result().trace().stream()
                                .filter(it ->
                                        it.what() instanceof EntityObserved.Received
                                                || it.what() instanceof EntityObserved.TimerFired))
                .hasSizeLessThan(100);
    }

    @Test
    void aRepeatedFaultOfRandomNodesBecomesTheCrashesThatAreNeeded() {
        var shrunk =
                shrink(
                        scenario(Forgetful.class, 3)
                                .fault(
                                        "{ every: 500ms, for: 100ms, crash: { nodes: { mode: one }"
                                                + " } }")
                                .scenario());

        assertThat(shrunk.scenario().faults()).hasSize(2);
        assertThat(shrunk.yaml()).doesNotContain("every", "mode");
        assertThat(new ShrinkReport(shrunk).line()).startsWith("2 occurrences of 1 fault,");
    }

    @Test
    void aDuplicationIsNotWidenedToRpcs() {
        var shrunk =
                shrink(
                        scenario(Account.class, 2)
                                .fault(
                                        "{ during: 0s..5s, message-duplication: { chance: 100%,"
                                                + " messages: [deposit] } }")
                                .scenario());
        assertThat(shrunk.yaml()).contains("messages: [own.deposit]");
        assertThat(new ShrinkReport(shrunk).text()).contains("faults").doesNotContain("shards");
    }

    @Test
    @Tag("slow")
    @Tag("verdicts")
    void faultsThatOnlyChangeRandomChoicesAreRemoved() {
        var timed = example("raft").with("bug", "local-read").with("swarm.steps", "false");
        var shrunk = shrink(timed.scenario().withSeed(56));
        assertThat(shrunk.original().faults()).hasSizeGreaterThan(10);
        assertThat(shrunk.scenario().faults()).hasSizeLessThan(3);
    }
}
