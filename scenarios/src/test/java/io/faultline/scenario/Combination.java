package io.faultline.scenario;

import io.faultline.kernel.random.RandomStream;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.model.Kind;
import io.faultline.model.Protocol;
import io.faultline.model.detector.FailureDetector;
import io.faultline.model.leadership.Fixed;
import io.faultline.model.recovery.Strategy;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.preset.Presets;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/// One combination of a preset, a recovery strategy, replicas and clients. It generates a small
/// scenario for each seed.
///
/// The seed chooses the cluster size, the leadership, the staggered pauses and the swarm faults.
/// All times are multiples of the preset's detection time, so that pauses are noticed under every
/// preset, and a run costs about the same whether detection takes a second or ten minutes.
record Combination(Base preset, String strategy, Replicas replicas, Clients clients) {

    /// How long faults are injected, in detection times.
    private static final int CHAOS_DETECTION_TIMES = 8;

    /// A preset.
    ///
    /// @param allowsLeaders whether a scenario may replace its fixed coordinator by a leader
    record Base(String name, Protocol protocol, boolean allowsLeaders) {

        static Base named(String name) {
            var protocol = Presets.named(name).protocol();
            return new Base(
                    name,
                    protocol,
                    protocol.leadership() instanceof Fixed && acceptsElections(name));
        }

        private static boolean acceptsElections(String name) {
            try {
                parse(
                        """
                        apiVersion: faultline/v2
                        name: elections
                        topology: { partitions: 3 }
                        protocol: { preset: %s, leadership: election }
                        phases: { chaos: 1h }
                        """
                                .formatted(name));
                return true;
            } catch (ScenarioException _) {
                return false;
            }
        }
    }

    /// How data are stored: as counted entities, or in buckets with 0, 1 or 2 replicas.
    enum Replicas {
        COUNTED,
        ZERO,
        ONE,
        TWO
    }

    /// Who sends requests: nobody, clients that wait for ever, or clients that time out and retry.
    enum Clients {
        NONE,
        WAITING,
        RETRYING
    }

    /// All valid combinations, in a fixed order in which neighbours differ.
    static List<Combination> all() {
        var all = new ArrayList<Combination>();
        for (var preset : Presets.names().stream().map(Base::named).toList()) {
            for (var strategy : Names.kinds(Strategy.class).keySet()) {
                for (var replicas : Replicas.values()) {
                    for (var clients : Clients.values()) {
                        all.add(new Combination(preset, strategy, replicas, clients));
                    }
                }
            }
        }
        // A failover needs a standby.
        all.removeIf(it -> it.isFailover() && it.replicas.compareTo(Replicas.ONE) < 0);
        Collections.shuffle(all, new Random(1));
        return List.copyOf(all);
    }

    private boolean isFailover() {
        return "failover".equals(strategy);
    }

    /// The scenario file for a seed.
    String scenario(long seed) {
        return new Generator(new RandomStreams(seed).stream("soak")).scenario(seed);
    }

    static Scenario parse(String text) {
        return new ScenarioParser(Judge.VOCABULARY).parse(new Source("soak.yaml", text), Map.of());
    }

    private final class Generator {
        private final Protocol protocol = preset.protocol();
        private final RandomStream random;
        private final long detectionMillis;
        private final int partitions;
        private final List<String> lines = new ArrayList<>();

        Generator(RandomStream random) {
            this.random = random;
            this.detectionMillis =
                    protocol.detector()
                            .map(FailureDetector::detection)
                            .orElseGet(protocol.leadership()::maxLeaderlessTime)
                            .toMillis();
            this.partitions = 3 + random.nextInt(3);
        }

        String scenario(long seed) {
            add("apiVersion: faultline/v2");
            add("name: soak-%d", seed);
            add(
                    "about: %s, %s, replicas %s, clients %s",
                    preset.name(), strategy, Kind.name(replicas), Kind.name(clients));
            add("seed: %d", seed);
            addTopology();
            add("protocol:");
            add("  preset: %s", preset.name());
            addDetector();
            if (preset.allowsLeaders() && random.nextBoolean(0.8)) {
                addLeadership();
            } else if (protocol.leadership() instanceof Fixed && random.nextBoolean(0.3)) {
                add("  balancer: { interval: %s, threshold: 0.1, batch: 1000 }", scaledDuration(1));
            }
            addRecovery();
            addWorkload();
            add(
                    "phases: { warmup: %s, chaos: %s, quiet: %s }",
                    scaledDuration(1), scaledDuration(CHAOS_DETECTION_TIMES), scaledDuration(3));
            addFaults();
            add("limits: { events: 2000000 }");
            add("observe: { messages: false }");
            return String.join("\n", lines) + "\n";
        }

        private void addTopology() {
            add("topology:");
            add("  partitions: %d", partitions);
            add("  network: { latency: %s }", oneOf("300us..1ms", "1ms..20ms"));
            if (replicas != Replicas.COUNTED) {
                add(
                        "  buckets: { count: %d, replicas: %d, rebuildAfter: %s%s }",
                        partitions * (1 + random.nextInt(2)),
                        replicas.ordinal() - Replicas.ZERO.ordinal(),
                        scaledDuration(oneOf(0.5, 3.0)),
                        replicas == Replicas.ZERO
                                ? ""
                                : oneOf("", "", ", lag: " + scaledDuration(0.5)));
            }
        }

        private void addDetector() {
            if (protocol.detector().isEmpty()) {
                add(
                        "  detector: { kind: heartbeat-timeout, heartbeat: %s, suspect: %s,"
                                + " failure: %s }",
                        scaledDuration(0.2), scaledDuration(oneOf(0.5, 0.8)), scaledDuration(0.8));
            }
        }

        private void addLeadership() {
            var election =
                    "kind: election, heartbeat: %s, timeout: %s..%s, preVote: %s"
                            .formatted(
                                    scaledDuration(0.2),
                                    scaledDuration(0.5),
                                    scaledDuration(1),
                                    oneOf(true, false));
            var presence =
                    "kind: %s, presence: { heartbeat: %s, timeout: %s, majority: %s }"
                            .formatted(
                                    oneOf("lowest-id", "ring-order"),
                                    scaledDuration(0.25),
                                    scaledDuration(0.7),
                                    oneOf(true, false));
            var lease =
                    "kind: lease, lasts: %s, renew: %s, ask: %s"
                            .formatted(
                                    scaledDuration(0.8),
                                    scaledDuration(0.25),
                                    scaledDuration(0.25));
            add(
                    "  leadership: { %s, handover: { state: %s } }",
                    oneOf(election, election, presence, lease),
                    oneOf("replicated", "durable", "rebuilt"));
        }

        private void addRecovery() {
            add("  recovery:");
            add("    strategy: { kind: %s%s }", strategy, strategySettings());
            add("    timeout: %s", scaledDuration(3));
            add("    starts: %s", oneOf("nothing", "crashed"));
            add("    stops: %s", oneOf("failed", "failed", "all"));
            if (random.nextBoolean(0.3)) {
                // A shard has 1000 entities, so that it takes up to half a detection to take in.
                add("    transfer: { batch: 500, ingest: %dus }", detectionMillis / oneOf(2, 20));
            }
        }

        private String strategySettings() {
            return switch (strategy) {
                case "failover" ->
                        ", promote: %s, cooldown: %s, fencing: %s, awaitsReturn: %s"
                                .formatted(
                                        scaledDuration(oneOf(0.0, 0.1, 0.5)),
                                        scaledDuration(oneOf(0.0, 0.0, 2.0)),
                                        oneOf("epoch", "epoch", "none"),
                                        oneOf(false, false, true));
                case "restore" ->
                        ", checkpoints: { interval: %s, duration: %s }"
                                .formatted(scaledDuration(2), scaledDuration(0.2));
                case "barrier-sync", "cascading" ->
                        ", sync: { takes: %s, failure: %s }"
                                .formatted(scaledDuration(0.1), oneOf("20%", "90%"));
                case "noop" -> ", delay: " + scaledDuration(oneOf(0.0, 0.3));
                default -> "";
            };
        }

        private void addWorkload() {
            if (clients == Clients.NONE) {
                return;
            }
            add("workload:");
            add("  rate: %d/h", Math.max(1, 3_600_000 / detectionMillis));
            add("  service: %s", scaledDuration(0.02));
            add("  writes: 50%%");
            if (clients == Clients.RETRYING) {
                add(
                        "  clients: { timeout: %s, retries: %d }",
                        scaledDuration(0.4), random.nextInt(3));
            }
        }

        /// Staggered pauses, swarm faults, or both.
        private void addFaults() {
            int kinds = random.nextInt(4);
            if (kinds != 0) {
                add("faults:");
                var down = scaledDuration(oneOf(0.8, 1.2, 2.0));
                var up = scaledDuration(0.5) + ".." + scaledDuration(oneOf(3.0, 6.0));
                for (int node = 0; node < partitions; node++) {
                    add(
                            "  - during: %s..%s",
                            scaledDuration(4 * random.nextUniform()),
                            scaledDuration(CHAOS_DETECTION_TIMES));
                    add(
                            "    flapping: { nodes: [n%d], down: %s, up: %s, by: pause }",
                            node, down, up);
                }
            }
            if (kinds != 1) {
                add("swarm: { faults: 6 }");
            }
        }

        private String scaledDuration(double detections) {
            return Math.round(detections * detectionMillis) + "ms";
        }

        @SafeVarargs
        private <T> T oneOf(T... choices) {
            return choices[random.nextInt(choices.length)];
        }

        private void add(String line, Object... arguments) {
            lines.add(String.format(Locale.ROOT, line, arguments));
        }
    }
}
