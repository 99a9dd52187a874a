package io.faultline.scenario.judge;

import static io.faultline.scenario.BriefRuns.runBoth;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.fault.Bridge;
import io.faultline.model.fault.FailureTrace;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.FaultRating;
import io.faultline.model.fault.Flapping;
import io.faultline.model.fault.ImpactCategory;
import io.faultline.model.fault.Impacts;
import io.faultline.model.fault.MemoryPressure;
import io.faultline.model.fault.Restart;
import io.faultline.model.fault.Wipe;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.model.observation.Observed.FaultInjected.Strength;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.Result;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.Life;
import io.faultline.scenario.Catalogue;
import io.faultline.scenario.RelapsingServer;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScriptedProgram;
import io.faultline.scenario.SimpleServer;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;
import io.faultline.scenario.definition.ScenarioException;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Adds each kind of fault harmlessly to each failing example and to its healthy twin, and uses it
/// as the trigger of the failure. Neither may change the exit code.
@Tag("verdicts")
class FaultVariantsTest {

    /// The default build tries one variant in this many.
    private static final int SAMPLE = Boolean.getBoolean("validation") ? 1 : 101;

    private static final Map<Sketch, Integer> ORIGINAL_EXIT_CODES = new IdentityHashMap<>();

    private static final String IDLE = "idle";
    private static final String TRIGGER = "at: 8s, for: 4s";

    /// @param victims the nodes or zones whose failure triggers the defect
    /// @param isTriggered whether a run shows, by its ground truth, what the defect needs
    private record Example(
            String name,
            Sketch defective,
            Sketch healthy,
            List<String> victims,
            Predicate<Result> isTriggered) {}

    record Variant(
            String name,
            boolean isDefective,
            Sketch original,
            Sketch changed,
            Predicate<Result> isTriggered) {

        @Override
        public String toString() {
            return name;
        }
    }

    private static Sketch sketch(String text) {
        var classes =
                text.replace("ENTITY.", FragileEntities.class.getName() + "$$")
                        .replace("SIMPLE", SimpleServer.class.getName())
                        .replace("RELAPSING", RelapsingServer.class.getName())
                        .replace("SCRIPTED", ScriptedProgram.class.getName());
        return Sketch.of(
                new Source(
                        "variant.yaml",
                        "apiVersion: faultline/v2\nname: variant\nparams: { variant: none }\n"
                                + classes));
    }

    private static Example ofHosts(
            String name,
            String system,
            String defect,
            String remedy,
            String victim,
            String expect,
            Predicate<Result> isTriggered) {
        var sketch =
                sketch(
                        system
                                + """
                                topology: { network: { latency: 1ms..2ms } }
                                phases: { chaos: 22s, quiet: 5s, verify: 4s }
                                faults: [{ %s, kill: { nodes: [%s] } }]
                                expect: { %s }
                                """
                                        .formatted(TRIGGER, victim, expect));
        if (system.startsWith(
                "entities:")) { // Only they have a bandwidth, which slow-network needs.
            sketch = sketch.with("topology.network.bandwidth", "1GB/s");
        }
        return new Example(
                name,
                withOwnRegions(sketch.with("params.variant", defect)),
                withOwnRegions(sketch.with("params.variant", remedy)),
                List.of(victim),
                isTriggered);
    }

    /// Each host gets its own region, so that a fault of a place can hit one alone.
    private static Sketch withOwnRegions(Sketch sketch) {
        return sketch.with(
                "topology.regions",
                sketch.scenario().topology().nodeIds().stream()
                        .map(it -> "at-" + it)
                        .toList()
                        .toString());
    }

    private static Predicate<Result> restarts(String host) {
        return it ->
                it.timeline().lives(host).size() > 1
                        && it.timeline().lives(host).getFirst().ending() == Life.Ending.FAULT
                        && it.timeline().faults().stream().noneMatch(FaultPeriod::damagesData);
    }

    private static Predicate<Result> fails(String host) {
        return it -> it.timeline().lives(host).getFirst().ending() != Life.Ending.RUNNING;
    }

    private static List<Example> entities() {
        var store =
                """
                entities:
                  server: { class: ENTITY.Server, defect: $variant }
                  client: { class: ENTITY.Client, records: true, patience: 1000000 }
                  idle: { class: ENTITY.Bystander }
                """;
        var ring =
                """
                entities:
                  worker: { class: ENTITY.Worker, replicas: 5, adoption: $variant, eviction: exits, restartAfter: 3s }
                  monitor: { class: ENTITY.Monitor }
                  idle: { class: ENTITY.Bystander }
                """;
        var linearizable = "always: [linearizable]";
        return List.of(
                ofHosts(
                        "entities, partial outage",
                        store,
                        "half-failing",
                        "none",
                        "server",
                        linearizable,
                        restarts("server")),
                ofHosts(
                        "entities, hang",
                        store,
                        "hanging",
                        "none",
                        "server",
                        linearizable,
                        restarts("server")),
                ofHosts(
                        "entities, crash loop",
                        store,
                        "exiting",
                        "none",
                        "server",
                        "never: [recovery-livelock]",
                        restarts("server")),
                ofHosts(
                        "entities, cascade",
                        ring,
                        "2s",
                        "100ms",
                        "worker1",
                        "never: [cascade]",
                        it ->
                                it.trace()
                                                .all(MessageReceived.class)
                                                .anyMatch(
                                                        message -> message.method().equals("adopt"))
                                        && it.timeline().faults().stream()
                                                .allMatch(fault ->
                                                        fault.hosts().equals(List.of("worker1")))));
    }

    private static List<Example> programs() {
        var idle = "  idle: { main: SCRIPTED, arguments: [sleep 9000000] }\n";
        var web =
                "programs:\n  web: { main: RELAPSING, arguments: [$variant], restartAfter: 1s }\n"
                        + idle;
        var sessions =
                "clients: { users: { http: { hosts: web }, rate: 3/s, read: { get: / } } }\n";
        var livelock = "never: [recovery-livelock]";
        var chain =
                """
                programs:
                  web: { main: SIMPLE }
                  node1: { like: web, properties: { follows: web }, restartAfter: 2s }
                  node2: { like: web, properties: { follows: $variant }, restartAfter: 2s }
                """;
        var storm =
                """
                clients: { users: { http: { hosts: web, timeout: 1s, retries: $variant }, rate: 2/s, arrivals: regular, read: { get: / } } }
                programs:
                  web: { main: SIMPLE, cpu: { request: 250ms } }
                """;
        var overload =
                ofHosts(
                        "programs, retry storm",
                        storm + idle,
                        "3",
                        "0",
                        "web",
                        "never: [metastable]",
                        it ->
                                it.timeline().halts().stream()
                                                .anyMatch(halt -> halt.length() > 3_500_000_000L)
                                        && it.timeline().lives("web").size() == 1);
        var pause = "[{ %s, pause: { nodes: [web] } }]".formatted(TRIGGER);
        var cluster =
                ofHosts(
                        "programs, quorum loss",
                        "programs:\n"
                            + "  web: { main: SIMPLE, replicas: $variant, properties: { peer: web1"
                            + " } }\n"
                                + idle,
                        "3",
                        "5",
                        "web1, web2",
                        "never: [quorum-loss]",
                        it ->
                                Stream.of("web1", "web2")
                                        .noneMatch(
                                                host -> it.timeline().isUp(host, 10_000_000_000L)));
        return List.of(
                ofHosts(
                        "programs, partial outage",
                        sessions + web,
                        "half-failing",
                        "none",
                        "web",
                        livelock,
                        restarts("web")),
                ofHosts(
                        "programs, hang",
                        sessions + web,
                        "hanging",
                        "none",
                        "web",
                        livelock,
                        restarts("web")),
                ofHosts(
                        "programs, crash loop",
                        web,
                        "crashing",
                        "slow-start",
                        "web",
                        livelock,
                        restarts("web")),
                ofHosts(
                        "programs, cascade",
                        chain + idle,
                        "node1",
                        "web",
                        "web",
                        "never: [cascade]",
                        restarts("web").and(fails("node1"))),
                new Example(
                        overload.name,
                        overload.defective.with("faults", pause),
                        overload.healthy.with("faults", pause),
                        overload.victims,
                        overload.isTriggered),
                new Example(
                        cluster.name,
                        cluster.defective,
                        cluster.healthy,
                        List.of("web1", "web2"),
                        cluster.isTriggered));
    }

    /// The failures of the catalogue. Only the three at scale have a trigger that others can
    /// replace.
    private static List<Example> models() {
        var examples = new ArrayList<Example>();
        examples.add(atScale("cascade", List.of("n2")));
        examples.add(atScale("recovery-livelock", List.of("n2")));
        examples.add(atScale("quorum-loss", List.of("z0")));
        for (var name : Catalogue.load().names()) {
            if (name.startsWith("failures/") && !name.endsWith("-fixed")) {
                examples.add(
                        new Example(
                                name,
                                bundled(name),
                                bundled(name + "-fixed"),
                                List.of(),
                                _ -> false));
            }
        }
        return examples;
    }

    private static Sketch bundled(String name) {
        return Sketch.of(Catalogue.load().find(name));
    }

    private static Example atScale(String failure, List<String> victims) {
        var name = "scale/" + failure;
        return new Example(
                name,
                bundled(name).with("shards", "18"),
                bundled(name + "-fixed").with("shards", "18"),
                victims,
                it -> it.trace().has(NodeCrashed.class) && hasFailedFirst(it));
    }

    /// Whether the first nodes that crashed stayed down until their shards were declared failed.
    private static boolean hasFailedFirst(Result result) {
        for (var entry : result.trace().only(NodeRestarted.class, StatusChanged.class)) {
            if (!(entry.what() instanceof StatusChanged change)
                    || change.to() == PartitionStatus.FAILED) {
                return entry.what() instanceof StatusChanged;
            }
        }
        return false;
    }

    /// A negligible fault acts on every node. Any other hits a bystander or, in a model, lasts for
    /// a microsecond and stops no node. It lasts from the start, or comes late.
    private static Optional<Sketch> withHarmless(Sketch sketch, Class<?> kind, boolean isLate) {
        var scenario = sketch.scenario();
        var topology = scenario.topology();
        var late = "at: %sms".formatted(scenario.phases().chaos().toMillis() * 9 / 10 + 1);
        var when =
                isLate
                        ? late
                                + ", for: %sms"
                                        .formatted(
                                                scenario.phases()
                                                                .chaos()
                                                                .plus(scenario.phases().quiet())
                                                                .toMillis()
                                                        / 10)
                        : "at: 100ms";
        var weak =
                new GeneratedFaults(topology, topology.nodeIds(), true)
                        .of(kind)
                        .filter(it ->
                                FaultRating.of(it, Optional.empty(), Duration.ofSeconds(1))
                                        == Strength.NEGLIGIBLE);
        // A model records each collection of garbage as an outage of its shard.
        if (weak.isPresent() && (scenario.system().hasHosts() || kind != MemoryPressure.class)) {
            return valid(sketch.fault("{" + when + "}", weak.get()));
        }
        if (scenario.system().hasHosts()) {
            return new GeneratedFaults(topology, List.of(new NodeId(IDLE)), false)
                    .of(kind)
                    .filter(it -> !(it instanceof Bridge))
                    .flatMap(it -> valid(sketch.fault("{" + when + "}", it)));
        }
        return new GeneratedFaults(topology, List.of(topology.nodeIds().getLast()), false)
                .of(kind)
                .filter(it -> !stopsNodes(it))
                .flatMap(it ->
                        valid(sketch.fault("{" + (isLate ? late : "at: 1ms") + ", for: 1us}", it)));
    }

    private static boolean stopsNodes(Fault fault) {
        var impacts = fault.getClass().getAnnotation(Impacts.class);
        return impacts == null
                || !Collections.disjoint(
                        List.of(impacts.value()),
                        List.of(ImpactCategory.CRASH, ImpactCategory.STOP))
                || fault instanceof Restart
                || fault instanceof io.faultline.model.fault.Flapping
                || fault instanceof FailureTrace
                || fault instanceof Wipe;
    }

    private static Optional<Sketch> withTrigger(
            Sketch sketch, Class<?> kind, List<String> victims) {
        var scenario = sketch.scenario();
        // A recovery restarts a crashed node of a model, but cannot end these faults.
        var end = kind == Wipe.class || kind == Flapping.class ? ", for: 3s" : "";
        var when = scenario.system().hasHosts() ? TRIGGER : "at: 3s" + end;
        var topology = scenario.topology();
        var nodes =
                topology.nodeIds().stream()
                        .filter(it ->
                                victims.contains(it.name())
                                        || victims.contains(topology.location(it).zone()))
                        .toList();
        return new GeneratedFaults(topology, nodes, false)
                .of(kind)
                .filter(_ -> !victims.isEmpty())
                .flatMap(it -> valid(sketch.with("faults", "[]").fault("{" + when + "}", it)));
    }

    /// Empty if the system has nothing that the fault could hit.
    private static Optional<Sketch> valid(Sketch sketch) {
        try {
            sketch.scenario();
            return Optional.of(sketch);
        } catch (ScenarioException _) {
            return Optional.empty();
        }
    }

    private static Stream<Variant> variantsOf(List<Example> examples, boolean asTrigger) {
        int kinds = GeneratedFaults.KINDS.size();
        return IntStream.range(0, 2 * examples.size() * kinds)
                .filter(it -> it % SAMPLE == 0)
                .boxed()
                .flatMap(number -> {
                    var example = examples.get(number / kinds / 2);
                    boolean isDefective = number / kinds % 2 == 0;
                    var kind = GeneratedFaults.KINDS.get(number % kinds);
                    var sketch = isDefective ? example.defective : example.healthy;
                    boolean isLate = (number / kinds / 2 + number % kinds) % 2 == 0;
                    var name =
                            "%s%s: %s%s"
                                    .formatted(
                                            example.name,
                                            isDefective ? "" : " (healthy)",
                                            Kind.name(kind),
                                            isLate && !asTrigger ? ", late" : "");
                    var changed =
                            asTrigger
                                    ? withTrigger(sketch, kind, example.victims)
                                    : withHarmless(sketch, kind, isLate);
                    return changed
                            .map(it ->
                                    new Variant(name, isDefective, sketch, it, example.isTriggered))
                            .stream();
                });
    }

    static Stream<Variant> harmlessAdditions() {
        return Stream.of(entities(), programs(), models())
                .flatMap(it -> variantsOf(it, false))
                .filter(it -> it.name.matches(System.getProperty("variants", ".*")));
    }

    static Stream<Variant> triggers() {
        return Stream.of(entities(), programs(), models())
                .flatMap(it -> variantsOf(it, true))
                .filter(it -> it.name.matches(System.getProperty("variants", ".*")));
    }

    private static void assertSameExitCode(Variant variant, Run run) {
        int expected =
                ORIGINAL_EXIT_CODES.computeIfAbsent(
                        variant.original,
                        it -> runBoth(it.scenario()).result().verdict().exitCode());
        assertThat(expected != 0).as("whether the original fails").isEqualTo(variant.isDefective);
        assertThat(run.result().verdict().exitCode())
                .as("%s: %s", variant, run.result().verdict().byUrgency().getFirst())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @Tag("extended")
    @MethodSource("harmlessAdditions")
    void aHarmlessFaultChangesNoVerdict(Variant variant) {
        assertSameExitCode(variant, runBoth(variant.changed.scenario()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("triggers")
    @Tag("extended")
    void anyFaultThatTriggersTheDefectGivesTheSameVerdict(Variant variant) {
        var run = runBoth(variant.changed.scenario());

        Assumptions.assumeTrue(
                variant.isTriggered.test(run.result()), "this kind does not trigger it");
        assertSameExitCode(variant, run);
    }

    @Test
    @Tag("extended")
    void everyKindHasAHarmlessVariant() {
        var sketches =
                List.of(
                        entities().getFirst().healthy,
                        programs().getFirst().healthy,
                        models().getFirst().healthy);

        assertThat(GeneratedFaults.KINDS)
                .allMatch(kind ->
                        sketches.stream()
                                .anyMatch(it -> withHarmless(it, kind, false).isPresent()));
    }
}
