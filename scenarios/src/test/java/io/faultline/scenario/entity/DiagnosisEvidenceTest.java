package io.faultline.scenario.entity;

import static io.faultline.model.history.Operation.WRITE;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.model.entity.Barrier;
import io.faultline.model.entity.Belief;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.FailureDetector;
import io.faultline.model.entity.NodeEntity;
import io.faultline.report.Result;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.metric.Statistic;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.Scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// A diagnosis rests on what hosts did, and not on which of them a fault has chosen.
class DiagnosisEvidenceTest {
    static class Shard extends NodeEntity {
        Shard() {
            every(ofMillis(250), () -> all(Controller.class).getFirst().heartbeat(this));
        }

        public void begin(long round) {
            work(ofMillis(10));
            all(Controller.class).getFirst().arrive(this, round);
        }
    }

    /// Declares a shard failed when it misses two barriers in a row, which affects no other.
    static class Controller extends NodeEntity {
        private final Barrier<Shard> barrier = new Barrier<>(this, all(Shard.class), ofMillis(100));
        private final Map<Shard, Integer> misses = new TreeMap<>();
        private final FailureDetector<Shard> detector =
                FailureDetector.timeout(this, all(Shard.class), ofSeconds(2), ofSeconds(4))
                        .readmit();

        Controller() {
            every(ofMillis(500), () -> invoke(WRITE, "x", uniqueId(), this::write));
        }

        public void heartbeat(Shard shard) {
            detector.heard(shard);
        }

        public void arrive(Shard shard, long round) {
            barrier.arrive(shard, round);
            misses.remove(shard);
            believe(shard, Belief.HEALTHY);
        }

        private boolean write() {
            if (barrier.run(Shard::begin)) {
                return true;
            }
            for (var shard : barrier.missing()) {
                if (misses.merge(shard, 1, Integer::sum) >= 2) {
                    believe(shard, Belief.FAILED);
                }
            }
            throw new CallTimeoutException("barrier");
        }
    }

    /// After a restart, each call needs its one loader, for which it waits two seconds at most.
    static class Cache extends NodeEntity {
        private static final Duration TIMEOUT = ofSeconds(2);

        private final Duration load;
        private Duration queuedUntil = Duration.ZERO;

        Cache(Duration load) {
            this.load = load;
        }

        public boolean put(boolean isCold) {
            if (!isCold) {
                return true;
            }
            queuedUntil = (queuedUntil.compareTo(uptime()) > 0 ? queuedUntil : uptime()).plus(load);
            var wait = queuedUntil.minus(uptime());
            sleep(wait.compareTo(TIMEOUT) < 0 ? wait : TIMEOUT);
            if (wait.compareTo(TIMEOUT) >= 0) {
                throw new CallTimeoutException("loader");
            }
            return true;
        }
    }

    static class User extends NodeEntity {
        User() {
            call();
        }

        private void call() {
            after(
                    ofMillis(200),
                    () -> {
                        call();
                        boolean isCold = uptime().toMillis() > 5_500;
                        invoke(
                                WRITE,
                                "x",
                                uniqueId(),
                                () -> all(Cache.class).getFirst().put(isCold));
                    });
        }
    }

    private static Result barriersUnder(String fault) {
        return Scenario.v2("barriers")
                .entities("shard", Shard.class, 12)
                .entities("controller", Controller.class, 1)
                .with("phases", "{ warmup: 3s, chaos: 10s, quiet: 5s }")
                .fault("{ during: 1s..8s, %s }".formatted(fault))
                .never("cascade", "quorum-loss")
                .run()
                .result();
    }

    @ParameterizedTest
    @ValueSource(strings = {"messages: [begin], to: [shard]", "messages: [arrive]"})
    void partialMessageLossIsNeitherAQuorumLossNorACascade(String traffic) {
        var result = barriersUnder("message-loss: { chance: 30%, " + traffic + " }");

        assertThat(InlineRuns.judgement(result, "never cascade").answer()).isEqualTo(Answer.HELD);
        assertThat(InlineRuns.judgement(result, "never quorum-loss").answer())
                .isEqualTo(Answer.HELD);
    }

    @Test
    void totalMessageLossIsAQuorumLoss() {
        assertThat(barriersUnder("message-loss: {}").findings())
                .anyMatch(it -> it.sentence().contains("up and connected"));
    }

    @Test
    void slowReplicasThatStillAnswerAreAbleToWork() {
        var result = barriersUnder("slow-node: { nodes: [shard], factor: 15 }");

        assertThat(InlineRuns.metricStatistic(result, "requests.failed", Statistic.Plain.VALUE))
                .isGreaterThan(10);
        assertThat(result.findings()).noneMatch(it -> it.sentence().contains("able to work"));
    }

    @ParameterizedTest
    @CsvSource({"500ms, true", "1h, false", "50ms, false"})
    void aQueueBehindAServersOwnTimeoutIsMetastableUnlessItIsStuckOrKeepsUp(
            String load, boolean isMetastable) {
        var result =
                Scenario.v2("cold")
                        .entities("cache", Cache.class, 1)
                        .with("entities.cache.load", load)
                        .entities("user", User.class, 1)
                        .with("phases", "{ chaos: 6s, quiet: 40s }")
                        .fault("{ at: 5s, for: 300ms, crash: { nodes: [cache] } }")
                        .never("metastable")
                        .run()
                        .result();

        assertThat(
                        result.findings().stream()
                                .filter(Finding::isCertain)
                                .anyMatch(it -> it.is("metastable")))
                .isEqualTo(isMetastable);
    }
}
