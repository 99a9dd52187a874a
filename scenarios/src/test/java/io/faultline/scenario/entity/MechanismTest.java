package io.faultline.scenario.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.history.Operation;
import io.faultline.report.mechanism.Mechanism;
import io.faultline.scenario.Catalogue;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A mechanism takes its numbers from the run, and tells causes apart.
class MechanismTest {

    private static Sketch bundled(String name) {
        return Sketch.of(Catalogue.load().find(name));
    }

    private static Sketch chain(String name) {
        return Sketch.of(Source.of(Path.of("../docs/examples/chains", name + ".yaml")));
    }

    private static Sketch shards() {
        return EntityRuns.example("shards");
    }

    private static String why(Sketch sketch) {
        var run = sketch.run();
        return String.join(
                "\n",
                run.result()
                        .mechanism()
                        .map(Mechanism::lines)
                        .orElseThrow(() -> new AssertionError(run.summary())));
    }

    @ParameterizedTest
    @CsvSource({"6ms, 2500ms, 3.000s, 2.500s", "8ms, 3s, 4.000s, 3.000s"})
    void aCascadeNamesTheTakeoverAndTheTimeout(
            String ingest, String failure, String work, String timeout) {
        assertThat(
                        why(
                                bundled("failures/load-transfer")
                                        .with("protocol.recovery.transfer.ingest", ingest)
                                        .with("protocol.detector.failure", failure)))
                .contains(
                        "taking over the data of the crashed P2, which put " + work,
                        "failure timeout of " + timeout,
                        "\nloop: shard fails → its recovery overloads")
                .endsWith(" failures)");
    }

    @Test
    void aCascadeByRetriesBlamesNoTakeover() {
        assertThat(why(bundled("failures/tight-timeouts")))
                .contains("paused all shards", "failure timeout of 1.200s")
                .doesNotContain("taking over");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache", "db"})
    void aLaterFaultIsNotTheTriggerOfAnOverload(String slowed) {
        var text =
                """
                apiVersion: faultline/v2
                name: two-faults
                entities:
                  users: { class: faultline.Users, rate: 30/s, calls: db, timeout: 500ms, retries: 3 }
                  db: { class: faultline.Service, workers: 1, serviceTime: 20ms }
                  other: { class: faultline.Users, rate: 2/s, calls: cache }
                  cache: { class: faultline.Service, serviceTime: 1ms }
                phases: { chaos: 15s, quiet: 30s }
                faults:
                  - { at: 8s, for: 2s, pause: { nodes: [db] } }
                  - { at: 8100ms, for: 1s, crash: { nodes: [cache] } }
                  - { at: 12s, for: 1s, slow-node: { nodes: [%s], factor: 2 } }
                expect: { never: [metastable] }
                """;
        assertThat(why(Sketch.of(new Source("test", text.formatted(slowed)))))
                .startsWith("After the pause of db ended, db took")
                .contains("users' timeout");
    }

    @Test
    void aKillNamesTheBacklogAndTheHealthChecks() {
        var sketch =
                bundled("failures/killed-while-busy").with("protocol.healthChecks.failures", 2);
        assertThat(why(sketch)).contains("P1, slowed 10 times", "2 times in a row and was killed");
        assertThat(sketch.run().result().findings())
                .anyMatch(it ->
                        it.summary().equals("a healthy member was killed by its health checks"));
    }

    @ParameterizedTest
    @CsvSource({
        "failures/told-it-is-dead, dropped all heartbeats from n4 to coordinator for 6.000s, its"
                + " node n4 stopped itself",
        "museum/orleans-told-dead, delayed messages from n2, probe timeout of 5.000s 3 times in a"
                + " row",
        "failures/flapping-node, the network loses, was suspected",
        "failures/coordinator-pause, 12 of 12 shards were, no recovery → shards stay failed",
        "museum/ceph-flapping, it refutes that, no members.patience",
        "museum/rabbitmq-one-link, After the partial-split fault, the 7 members that",
        "museum/kafka-zookeeper, kept P2 silent for 8.316s, session timeout of 6.000s",
        "museum/akka-auto-down, denominator: view, acted with 3 of 5",
        "museum/geode-49-percent, (half-or-more) needs only 2, acted with 2 of them",
        "museum/elasticsearch-masters, No quorum is required (ungated), acted with 2 of them",
        "failures/checkpoint-timeout, timeout of 20.000s, loop: checkpoint begins → it times out",
        "museum/redis-jepsen, cut P1 off, kept serving"
    })
    void aSilenceOrASplitBrainNamesItsCauseAndItsRule(String name, String cause, String rule) {
        assertThat(why(bundled(name))).contains(cause, rule);
    }

    @ParameterizedTest
    @CsvSource({"5001ms, 1ms", "5010ms, 10ms"})
    void aTimeoutNearTheHeartbeatIntervalNamesItsMargin(String timeout, String margin) {
        var sketch =
                bundled("museum/cas-hazelcast").with("protocol.detector.silence.failure", timeout);
        assertThat(why(sketch))
                .contains("only " + margin + " longer than the heartbeat interval of 5.000s");
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 12})
    void aClockJumpNamesItsSize(int seconds) {
        var fault = "[{ during: 10s..39s, clock-skew: { nodes: [coordinator], by: +%ss } }]";
        assertThat(why(bundled("failures/clock-jump").with("faults", fault.formatted(seconds))))
                .contains("clock of coordinator jump forward by " + seconds + ".000s");
    }

    @Test
    void onlyAShardThatIsLostRepeatedlyHasALoop() {
        assertThat(why(bundled("failures/flapping-node")))
                .contains(
                        "losing 2 heartbeats in a row", "loop: P7 is suspected → it is heard from");
        assertThat(why(bundled("failures/clogged-coordinator"))).doesNotContain("loop");
    }

    @Test
    void flappingSaysWhichOtherShardsFlap() {
        assertThat(whyFlapping("n1")).contains("loop: P1 is").doesNotContain("flapped");
        assertThat(whyFlapping("n1, n3")).containsPattern("\nP[13] flapped too.\n");
        assertThat(whyFlapping("n0, n1, n2, n3, n4")).contains("All 5 shards flapped, not only P");
    }

    private static String whyFlapping(String nodes) {
        var text =
                """
                apiVersion: faultline/v2
                name: lossy
                topology: { partitions: 5 }
                protocol:
                  detector: { kind: heartbeat-timeout, heartbeat: 100ms, suspect: 150ms, failure: 30s }
                phases: { chaos: 20s, quiet: 5s }
                faults:
                  - during: 1s..19s
                    message-loss: { messages: [heartbeat], from: [%s], chance: 50%% }
                expect: { never: [flapping] }
                """;
        return why(Sketch.of(new Source("test", text.formatted(nodes))));
    }

    @Test
    void aSingleAccuserIsNamedOnlyIfItIsEnough() {
        var deaf = bundled("failures/deaf-watcher");
        assertThat(why(deaf)).contains("dropped all heartbeats to n3", "(accusers: 1)");
        var two =
                deaf.with("protocol.detector.watch.accusers", 2)
                        .with(
                                "faults",
                                "[{ during: 5s..18s, message-loss: { messages: [heartbeat], to:"
                                        + " [n3, n4] } }]");
        assertThat(why(two))
                .contains("dropped all heartbeats to n3 and n4")
                .doesNotContain("accusers");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    { kind: swim, suspicion: 2 } | the suspicion timeout (at least 2.000s)
                    { kind: phi-accrual } | the phi-accrual detector (about
                    { kind: connections } | the failure timeout of 5.000s
                    """)
    void everyDetectorIsNamedWithItsDeadline(String detector, String deadline) {
        var text =
                """
                apiVersion: faultline/v2
                name: silent
                topology: { partitions: 5 }
                protocol: { detector: %s }
                phases: { chaos: 40s }
                faults:
                  - { at: 10s, for: 20s, message-delay: { from: [n1], extra: 15s } }
                expect: { always: [no-false-failure] }
                """;
        assertThat(why(Sketch.of(new Source("test", text.formatted(detector))))).contains(deadline);
    }

    @ParameterizedTest
    @CsvSource({
        "suspected, missed the time to reconnect (after: 60.000s) or",
        "failed, missed the failure timeout of 40.000s"
    })
    void closedConnectionsAreNamedOnlyIfTheyMayHaveRaisedTheSuspicion(
            String verdict, String deadline) {
        var detector =
                "{ kind: connections, verdict: %s, after: 60s, silence: { kind: heartbeat-timeout,"
                        + " failure: 40s } }";
        assertThat(
                        why(
                                bundled("failures/slow-failover")
                                        .with("protocol.detector", detector.formatted(verdict))))
                .contains(deadline);
    }

    @Test
    void ofTwoFaultsThatMayHaveSilencedAShardNeitherIsBlamed() {
        var result =
                bundled("failures/told-it-is-dead")
                        .with(
                                "faults",
                                "[{ during: 3s..9s, message-loss: { from: [n4], messages:"
                                    + " [heartbeat] } }, { during: 4s..9s, message-delay: { from:"
                                    + " [n1], extra: 1ms } }]")
                        .run()
                        .result();
        assertThat(result.findings()).anyMatch(it -> it.is("self-inflicted-outage"));
        assertThat(result.mechanism()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 45})
    void aStaleLeaderNamesBothLengthsOfItsLease(int valid) {
        assertThat(
                        why(
                                bundled("failures/overlong-lease")
                                        .with("protocol.leadership.valid", valid + "s")))
                .contains("for " + valid + ".000s (valid)", "after 30.000s (lasts)");
    }

    @Test
    void aStaleLeaderDoesNotExplainAnUnrelatedCheck() {
        var result =
                bundled("failures/overlong-lease")
                        .with("expect", "{ never: [outage] }")
                        .run()
                        .result();
        assertThat(result.findings()).anyMatch(it -> it.is("stale-leader"));
        assertThat(result.mechanism()).isEmpty();
    }

    @Test
    void aRunThatHoldsHasNone() {
        assertThat(bundled("failures/load-transfer-fixed").run().result().mechanism()).isEmpty();
    }

    @Test
    void aLostQuorumDoesNotExplainAViolationOfSafety() {
        var result = bundled("failures/forgotten-votes").run().result();
        assertThat(result.findings()).anyMatch(it -> it.is("quorum-loss"));
        assertThat(result.mechanism().orElseThrow().lines())
                .first()
                .asString()
                .startsWith("Members vote without waiting for the disk");
    }

    @ParameterizedTest
    @CsvSource({"10, 5, 6", "20, 10, 11"})
    void aQuorumLossNamesTheZoneAndTheMajority(int shards, int left, int needed) {
        assertThat(why(bundled("scale/quorum-loss").with("params.shards", shards)))
                .startsWith(
                        "The crash of zone z0 left %s of %s shards up and connected, but a majority needs %s."
                                .formatted(left, shards, needed));
    }

    @Test
    void aQuorumLossByASplitBlamesNoCrash() {
        assertThat(
                        why(
                                bundled("failures/half-is-enough-fixed")
                                        .with("expect", "{ never: [quorum-loss] }")))
                .startsWith("The network-split fault left 2 of 4");
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 9})
    void parkedRecoveriesWaitForTheQuorumThatTheyWouldRestore(int crashed) {
        assertThat(
                        why(
                                bundled("failures/parked-recoveries")
                                        .with(
                                                "faults",
                                                "[{ during: 3s..13s, crash: { nodes: { mode: fixed, count: %s } } }]"
                                                        .formatted(crashed))))
                .contains(
                        "After the crash of %s shards, with %1$s of 12 shards".formatted(crashed),
                        "quorum of 7",
                        "healing: by-recovery");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void attemptsThatTimeOutNameTheirPhase(int seconds) {
        var sketch =
                bundled("failures/spinning-recovery")
                        .with(
                                "protocol.recovery",
                                "{ attempts: unlimited, starts: any, timeout: %ss, phases: { rebalancing: 10s } }"
                                        .formatted(seconds))
                        .quiet("300s")
                        .with("expect", "{ never: [recovery-livelock] }");
        assertThat(why(sketch))
                .contains(
                        "still rebalancing when the recovery timeout of "
                                + seconds
                                + ".000s expired");
    }

    @Test
    void shardsThatKeepFailingAreAnotherLivelock() {
        assertThat(why(bundled("failures/spinning-recovery")))
                .contains("taking over the data of the crashed P2")
                .doesNotContain("recovery timeout");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSplitVoteNamesTheTimeoutWithoutJitter(int seconds) {
        assertThat(
                        why(
                                bundled("museum/etcd-same-timeout")
                                        .with("protocol.leadership.timeout", seconds + "s")))
                .contains("split the vote", "timeout of " + seconds + ".000s, without jitter");
    }

    @Test
    void aCutLinkIsNoSplitVote() {
        assertThat(why(bundled("failures/endless-election")))
                .startsWith("The partial-split fault cut the link between n0 and the leader n2")
                .contains("vote of n1", "(no loyalty)");
    }

    @ParameterizedTest
    @CsvSource({"1, 500ms", "2, 800ms"})
    void aRetryStormNamesItsAmplification(int retries, String timeout) {
        assertThat(
                        why(
                                bundled("failures/retry-storm")
                                        .with("workload.clients.retries", retries)
                                        .with("workload.clients.timeout", timeout)))
                .contains(
                        "After the pause of P0 and P1 ended",
                        "timeout of " + timeout,
                        "load to " + (retries + 1) + " times");
    }

    @Test
    void otherMetastableFailuresBlameNoRetries() {
        assertThat(why(bundled("failures/endless-trial")))
                .contains("200 successes in a row", "the network loses 2")
                .doesNotContain("retries");
        assertThat(why(bundled("failures/hot-heir")))
                .contains(
                        "After the crash of 5 shards",
                        "P0 with 3 000 entities instead of 1 000",
                        "no balancer")
                .doesNotContain("retries");
    }

    @ParameterizedTest
    @CsvSource({"1s, 1.000s", "800ms, 800ms"})
    void aCascadeOfEntitiesNamesTheMethodAndTheTimeout(String timeout, String shown) {
        assertThat(
                        why(
                                shards().with("params.takeover", "1500ms")
                                        .with("params.timeout", timeout)
                                        .with("expect.never", "[cascade]")))
                .contains(
                        "busy in takeOver",
                        "timeout of " + shown,
                        "\nloop: host is declared failed → takeOver");
    }

    @Test
    void anEntityThatIsSilentWithoutWorkIsNotCalledBusy() {
        var sketch =
                EntityRuns.scenario(BeliefsTest.Sleeper.class, 6)
                        .with("entities.e.silence", "3s")
                        .fault("{ during: 1s..3s, crash: { nodes: [e1] } }")
                        .never("cascade");
        assertThat(why(sketch)).contains("it was up, not busy").doesNotContain("loop");
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 20})
    void aBelievedQuorumLossCountsTheDeclarations(int shards) {
        assertThat(
                        why(
                                shards().with("params.shards", shards)
                                        .with("params.takeover", "1500ms")
                                        .with("params.restart", "20s")))
                .contains(
                        "busy in takeOver",
                        "%s of %s hosts stood declared failed".formatted(shards / 2, shards));
    }

    @Test
    void aQuorumLossOfReplicasNamesTheFault() {
        var sketch =
                EntityRuns.scenario(BeliefsTest.Member.class, 4)
                        .with("entities.e.voters", 4)
                        .fault("{ during: 1s..5s, crash: { nodes: [e3, e4] } }")
                        .never("quorum-loss");
        assertThat(why(sketch))
                .isEqualTo(
                        "The crash of e3 and e4 left 2 of 4 replicas up and connected, but a"
                                + " majority needs 3.");
    }

    @ParameterizedTest
    @CsvSource({"1200ms, 1.2", "1100ms, 1.1"})
    void aLivelockOfEntitiesNamesThePhaseAndTheLateReply(String reload, String shown) {
        assertThat(why(shards().with("params.reload", reload)))
                .contains("phase reloading", "times out after 1.000s", "The reply takes " + shown);
    }

    @Test
    void aHostThatIsNeverReadmittedIsAnotherLivelock() {
        var sketch =
                Scenario.v2("parked")
                        .entities("worker", BeliefsTest.Worker.class, 3)
                        .with("entities.worker.adoption", "0s")
                        .entities("monitor", BeliefsTest.Monitor.class, 1)
                        .with("entities.monitor.readmits", false)
                        .chaos("40s")
                        .fault("{ during: 2s..6s, crash: { nodes: [worker1] } }")
                        .never("recovery-livelock");
        assertThat(why(sketch)).contains("monitor1 declared worker1 failed", "never withdrawn");
    }

    @ParameterizedTest
    @CsvSource({"2, 300ms, 3", "1, 200ms, 2"})
    void aMetastableChainNamesTheLateTierAndTheRetries(int retries, String timeout, int load) {
        assertThat(
                        why(
                                chain("shop")
                                        .with("entities.api.retries", retries)
                                        .with("entities.api.timeout", timeout)))
                .contains("slow-node fault on db ended, db took", "api's timeout of " + timeout)
                .containsPattern(
                        "Retries by api raised its load to (%s|%s\\.9)".formatted(load, load - 1));
    }

    @Test
    void theTierThatRetriesNeedNotBeTheCaller() {
        assertThat(why(chain("spotify")))
                .contains("accesspoint's timeout", "Retries by desktop raised");
    }

    static class Store extends NodeEntity {
        private final Duration load;

        Store(Duration load) {
            this.load = load;
        }

        public boolean load() {
            work(load);
            return true;
        }
    }

    /// Exits unless it gets its state at its start.
    static class Server extends NodeEntity {
        @Override
        protected void start() {
            try {
                all(Store.class).getFirst().load();
            } catch (CallTimeoutException _) {
                exit("no state");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"500ms", "700ms"})
    void aRestartLoopNamesTheCallThatTimesOut(String timeout) {
        var sketch =
                Scenario.v2("restarts")
                        .entities("store", Store.class, 1)
                        .with("entities.store.load", "900ms")
                        .entities("server", Server.class, 1)
                        .with("entities.server.callTimeout", timeout)
                        .with("entities.server.restartAfter", "1s")
                        .chaos("60s")
                        .never("recovery-livelock");
        assertThat(why(sketch))
                .contains(
                        "exited when its call load to store1 timed out after " + timeout,
                        "loop: start");
    }

    /// Stands for election, and gives up after a while.
    static class Candidate extends NodeEntity {
        Candidate(Duration patience) {
            every(
                    Duration.ofSeconds(1),
                    () -> {
                        become("candidate");
                        after(patience, () -> become("follower"));
                    });
        }

        public boolean write() {
            throw new CallTimeoutException("no leader");
        }
    }

    static class Writer extends NodeEntity {
        Writer() {
            every(
                    Duration.ofSeconds(1),
                    () ->
                            invoke(
                                    Operation.WRITE,
                                    "x",
                                    uniqueId(),
                                    () -> all(Candidate.class).getFirst().write()));
        }
    }

    @ParameterizedTest
    @CsvSource({"200ms", "300ms"})
    void endlessElectionsOfEntitiesNameTheirRoles(String patience) {
        var sketch =
                Scenario.v2("roles")
                        .entities("member", Candidate.class, 3)
                        .with("entities.member.patience", patience)
                        .entities("writer", Writer.class, 1)
                        .chaos("60s")
                        .never("recovery-livelock");
        assertThat(why(sketch))
                .contains("candidate for " + patience, "loop: candidate → follower → candidate");
    }

    /// Exits when it gets more than 15 requests in a second.
    static class Fragile extends NodeEntity {
        private int requests;

        Fragile() {
            every(Duration.ofSeconds(1), () -> requests = 0);
        }

        public boolean serve() {
            if (++requests > 15) {
                exit("out of memory");
            }
            return true;
        }
    }

    /// Spreads 40 requests a second over the replicas that have not failed it.
    static class Spreader extends NodeEntity {
        private final List<Fragile> live = new ArrayList<>(all(Fragile.class));
        private int turn;

        Spreader() {
            for (int i = 1; i <= 1200; i++) {
                after(Duration.ofMillis(25L * i), this::send);
            }
        }

        private void send() {
            if (live.isEmpty()) {
                return;
            }
            var replica = live.get(turn++ % live.size());
            try {
                replica.serve();
            } catch (CallTimeoutException _) {
                live.remove(replica);
            }
        }
    }

    @Test
    void aCascadeOfExitsNamesTheRisenLoadAndTheReason() {
        var sketch =
                Scenario.v2("exits")
                        .entities("web", Fragile.class, 3)
                        .entities("lb", Spreader.class, 1)
                        .with("entities.lb.callTimeout", "20ms")
                        .chaos("30s")
                        .fault("{ at: 10s, crash: { nodes: [web1] } }")
                        .never("cascade");
        assertThat(why(sketch))
                .contains(
                        "After the crash of web1",
                        "its earlier rate of requests",
                        "exited with the reason \"out of memory\"");
    }
}
