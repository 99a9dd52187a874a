package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.faultline.kernel.QueueKind;
import io.faultline.report.diagnosis.CertificateOracle;
import io.faultline.report.invariant.Invariant;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Task;
import io.faultline.scenario.parse.ScenarioWriter;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Whatever a seed draws, of all kinds of faults: no run breaks down, no law is broken, every
/// certificate is right, and a run that is made again is the same. With `-Pvalidation` that is
/// asked of ten thousand runs.
@Tag("slow")
@Tag("precision")
class SwarmSoakTest {

    private static final int RUNS = Integer.getInteger("soak", 10_000);

    private static final Set<String> LAWS =
            Invariant.all().stream()
                    .filter(Invariant::isLaw)
                    .map(Invariant::key)
                    .collect(Collectors.toUnmodifiableSet());

    private static final String FRAME =
            """
            apiVersion: faultline/v1
            name: soak
            phases: { warmup: 2s, chaos: 30s, quiet: 30s }
            """;

    /// Systems that between them have every part and both sides of most settings.
    static Stream<String> systems() {
        return Stream.of(
                """
                topology: { partitions: 12, network: { latency: 1ms..5ms } }
                protocol:
                  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
                  barrier: { timeout: 2s, work: 300ms..900ms, opens: release }
                  recovery: { maxConcurrent: 3, transfer: { bandwidth: 1MB/s, ingest: 1ms } }
                  ghosts: {}
                  balancer: { interval: 3s, threshold: 0.1 }
                  monitor: {}
                  dependencies: { of: { P1: [P0], P2: [P1] } }
                  handlers: { A: n0, B: coordinator }
                workload: { rate: 10/s, service: 2ms, onReject: { kind: retry, after: 50ms } }
                """,
                """
                topology:
                  partitions: 9
                  regions: [eu, us]
                  zones: 2
                  coordinator: eu
                  network: { latency: 2ms, roundTrips: { eu: { us: 80ms } }, loss: 1% }
                protocol:
                  detector:
                    kind: heartbeat-timeout
                    suspect: 1s
                    failure: 2500ms
                    watch: { kind: ring, neighbours: 2, accusers: 1 }
                  suspicion: { policy: counting, healing: by-heartbeat }
                  barrier: { timeout: 500ms, work: exponential(mean=300ms), opens: release }
                  census: { suspected: active, denominator: view }
                  recovery:
                    contention: collide
                    attempts: 1
                    pauseTimeout: 100ms
                    lockTimeout: 300ms
                    drain: after-success
                    requeueEscalated: true
                workload: { rate: 20/s, service: 2ms, discipline: concurrent }
                script:
                  - at: 9s
                    restart-recovery: { partition: P1 }
                budget: { maxDead: 4 }
                """,
                """
                topology: { partitions: 6, nodes: 4, network: { latency: exponential(mean=3ms) } }
                protocol:
                  detector:
                    kind: heartbeat-timeout
                    suspect: 2s
                    failure: 5s
                    watch: { kind: tree, fanOut: 3 }
                  barrier: { timeout: 2s, work: 300ms..900ms, onDeadline: proceed, poll: 50ms }
                  quorum: half-or-more
                  recovery:
                    strategy:
                      kind: cascading
                      sync: { takes: 20ms, failure: 70% }
                      transfer: { takes: 200ms, failure: 50% }
                    pause: flag
                    onPauseTimeout: abort
                    timeout: 2s
                    spread: 2
                  ghosts: {}
                  handlers: { A: n0, B: n3 }
                workload: { rate: 5/s, service: exponential(mean=20ms) }
                """,
                """
                topology:
                  partitions: 7
                  nodes: 6
                  network: { latency: 1ms..20ms, loss: 1% }
                  buckets: { count: 20 }
                protocol:
                  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
                  migration: { every: 50ms..500ms, prepare: 0ms..20ms, write: 0ms..20ms }
                  lockstep: { neighbours: 2 }
                  peers: { heartbeat: 500ms, silence: 2s, detect: 1s, manage: 1s, limit: 5s, gossip: 1s, log: { every: 500ms } }
                workload: { rate: 5/s, service: 2ms }
                """,
                """
                topology: { partitions: 5 }
                protocol:
                  detector:
                    kind: heartbeat-timeout
                    suspect: 1s
                    failure: 2500ms
                    watch: full-mesh
                  suspicion: { healing: by-heartbeat }
                  quorum: ungated
                  recovery:
                    strategy: { kind: barrier-sync, sync: { takes: 20ms, failure: 30% } }
                    onLockTimeout: retry
                    backoff: { base: 0ms }
                    inProgress: holders
                script:
                  - at: 4s
                    operator-retry: { partition: P1 }
                  - at: 12s
                    operator-heal: { partition: P0 }
                """);
    }

    @ParameterizedTest
    @MethodSource("systems")
    @Execution(ExecutionMode.CONCURRENT)
    void nothingThatASeedDrawsBreaksTheModel(String system) {
        var scenario = scenario(system);
        assertAll(
                LongStream.rangeClosed(1, RUNS / systems().count())
                        .mapToObj(seed -> () -> check(scenario.withSeed(seed))));
    }

    static Scenario scenario(String system) {
        return withoutSwarm("swarm: { faults: 8 }\n" + system);
    }

    static Scenario withoutSwarm(String system) {
        var text = new Source("soak.yaml", FRAME + system);
        return new ScenarioParser(Judge.VOCABULARY).parse(text, Map.of());
    }

    static void check(Scenario scenario) {
        var run = Run.of(scenario, new Run.Options("", "").on(QueueKind.HEAP));
        var result = run.result();
        assertThat(run.failure()).as("seed %d", scenario.seed()).isEmpty();
        assertThat(result.verdict().judgements())
                .as("laws, seed %d", scenario.seed())
                .noneMatch(judgement ->
                        LAWS.contains(judgement.name()) && judgement.answer() != Answer.HELD);
        assertThat(result.findings())
                .as("certificates, seed %d", scenario.seed())
                .allMatch(finding ->
                        CertificateOracle.confirms(finding.certificate(), result.reading()));
        assertThat(LastRequests.contradict(result))
                .as("last requests, seed %d", scenario.seed())
                .isEmpty();

        var recorded = recorded(scenario);
        assertThat(recorded.exitCode())
                .as("%s, seed %d", recorded.findings(), scenario.seed())
                .isEqualTo(result.verdict().exitCode());
        assertThat(recorded.fingerprint())
                .as("fingerprint, seed %d", scenario.seed())
                .isEqualTo(result.fingerprint());
        assertThat(recorded.outcome()).isEqualTo(result.outcome());
    }

    /// The run as a search makes it: in another thread, with another queue of events.
    private static RunRecord recorded(Scenario scenario) {
        var text = ScenarioWriter.write(scenario);
        var task = new Task(0, text, List.of(), "./faultline run soak", scenario.seed(), false);
        var records = new ArrayList<RunRecord>();
        new LocalEngine(1).run(List.of(task).iterator(), records::add);
        return records.getFirst();
    }
}
