package io.faultline.scenario.entity;

import static io.faultline.scenario.entity.EntityRuns.example;
import static io.faultline.scenario.entity.EntityRuns.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.ConnectionRefusedException;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.entity.Sized;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.Sketch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Entities on one machine share its processor, disk and network, and fail with it.
class SharedMachinesTest {
    record Snapshot(long bytes) implements Sized {}

    /// It does what a test tells it, and logs when that has ended.
    static class Worker extends NodeEntity {
        public void compute() {
            work(ofSeconds(1));
            log("computed");
        }

        public void store(long bytes) {
            disk().put("data", new Snapshot(bytes));
            disk().sync();
            log("stored");
        }

        public void ship(Worker peer, long bytes) {
            peer.take(new Snapshot(bytes));
        }

        public void shipArray(Worker peer) {
            peer.take(List.of(new long[1_000_000], "x".repeat(2_000_000)));
        }

        public void tell(Worker peer, long bytes) {
            peer.hear(new Snapshot(bytes));
        }

        public void ask(Worker peer) {
            peer.version();
        }

        public void hear(Snapshot data) {
            log("heard");
        }

        public void take(Object data) {
            log("taken");
        }

        public String version() {
            return "first";
        }
    }

    static class NewWorker extends Worker {
        private final String label;

        NewWorker(String label) {
            this.label = label;
        }

        @Override
        public String version() {
            return label;
        }
    }

    /// `m1` runs `e1` and `e3`, and `m2` runs `e2` and `e4`.
    private static final Sketch TWO_MACHINES =
            scenario(Worker.class, 4)
                    .with("topology.machines.m", "{ count: 2, runs: [e] }")
                    .tolerates("unrecovered");

    private static final Sketch LINKED = TWO_MACHINES.with("topology.network.bandwidth", "10MB/s");

    /// @return the log, in milliseconds
    private static List<String> log(Sketch sketch, Consumer<List<Worker>> commands) {
        var run = sketch.start();
        var workers =
                IntStream.rangeClosed(1, 4)
                        .mapToObj(it -> run.entity("e" + it, Worker.class))
                        .toList();
        run.send(() -> commands.accept(workers));
        return run.finish().result().trace().stream()
                .filter(it -> it.what() instanceof Printed)
                .map(it -> it.time().nanos() / 1_000_000 + " " + it.actor())
                .toList();
    }

    private static List<String> runningAfter(Sketch sketch, String fault) {
        var run = sketch.start();
        run.inject(fault);
        return Stream.of("e1", "e2", "e3", "e4").filter(run::isRunning).toList();
    }

    @Test
    void theyTakeTurnsOnItsCores() {
        Consumer<List<Worker>> three = it -> it.subList(0, 3).forEach(Worker::compute);
        assertThat(log(TWO_MACHINES, three)).containsExactly("1010 e1", "1010 e2", "2010 e3");
        assertThat(log(TWO_MACHINES.with("topology.machines.m.cores", 2), three))
                .containsExactly("1010 e1", "1010 e2", "1010 e3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "pause"})
    void oneThatStopsFreesItsCore(String fault) {
        assertThat(
                        log(
                                TWO_MACHINES.fault(
                                        "{ during: 510ms..5s, %s: { nodes: [e1] } }"
                                                .formatted(fault)),
                                it -> List.of(it.get(0), it.get(2)).forEach(Worker::compute)))
                .startsWith("1510 e3");
    }

    @Test
    void theyTakeTurnsOnItsDiskWhichHasARate() {
        assertThat(
                        log(
                                TWO_MACHINES.with("topology.diskBandwidth", "10MB/s"),
                                it -> it.subList(0, 3).forEach(each -> each.store(5_000_000))))
                .containsExactly("511 e1", "511 e2", "1012 e3");
    }

    /// The n-th ends after the latency and the sizes of the first n, divided by the rate.
    @Test
    void transfersThatShareAPortFollowEachOther() {
        assertThat(
                        log(
                                LINKED,
                                it -> {
                                    it.get(0).ship(it.get(1), 10_000_000);
                                    it.get(2).ship(it.get(3), 5_000_000);
                                    it.get(0).ship(it.get(1), 0);
                                }))
                .containsExactly("1020 e2", "1520 e4", "1520 e2");
        var oneEach = scenario(Worker.class, 4).with("topology.network.bandwidth", "10MB/s");
        assertThat(
                        log(
                                oneEach,
                                it ->
                                        it.subList(0, 3)
                                                .forEach(each -> each.ship(it.get(3), 10_000_000))))
                .containsExactly("1020 e4", "2020 e4", "3020 e4");
    }

    @ParameterizedTest
    @CsvSource({"50000000, true", "10000000, false"})
    void aFailureNamesTheTransferThatFilledAPortForLong(long bytes, boolean isNamed) {
        var run =
                LINKED.with("entities.e.callTimeout", "1m")
                        .threshold("method.latency", "max<1ms")
                        .start();
        var sender = run.entity("e1", Worker.class);
        var receiver = run.entity("e2", Worker.class);
        run.send(() -> {
            sender.ship(receiver, bytes);
            sender.tell(receiver, 1);
            sender.ask(receiver);
        });
        var result = run.finish().result();
        assertThat(result.verdict().answer()).isEqualTo(Answer.VIOLATED);
        assertThat(result.mechanism().map(it -> it.lines().getFirst()).orElse(""))
                .matches(
                        isNamed
                                ? ".* port of m., behind 1 transfer of take with 50 MB in all."
                                : "");
    }

    @Test
    void oppositeDirectionsAndNeighboursDoNotWait() {
        assertThat(
                        log(
                                LINKED,
                                it -> {
                                    it.get(0).ship(it.get(1), 10_000_000);
                                    it.get(1).ship(it.get(0), 10_000_000);
                                    it.get(0).ship(it.get(2), 10_000_000);
                                }))
                .containsExactlyInAnyOrder("20 e3", "1020 e2", "1020 e1");
    }

    @Test
    void aBulkTransferGetsWhatOtherMessagesLeave() {
        assertThat(
                        log(
                                LINKED.with("topology.network.bulk", "[take]"),
                                it -> {
                                    it.get(0).ship(it.get(1), 10_000_000);
                                    it.get(2).tell(it.get(3), 5_000_000);
                                }))
                .containsExactly("520 e4", "1520 e2");
    }

    @Test
    void aSizeIsEstimatedFromTheArguments() {
        assertThat(log(LINKED, it -> it.get(0).shipArray(it.get(1)))).containsExactly("1020 e2");
    }

    @Test
    void aFaultLowersTheRateOfATransferUnderWay() {
        assertThat(
                        log(
                                LINKED.fault(
                                        "{ during: 510ms..1510ms, slow-network: { nodes: [m1],"
                                                + " factor: 4 } }"),
                                it -> it.get(0).ship(it.get(1), 10_000_000)))
                .containsExactly("1760 e2");
    }

    @Test
    void aCrashLosesWhatHasNotLeft() {
        assertThat(
                        log(
                                LINKED.fault("{ during: 500ms..600ms, crash: { nodes: [e3] } }"),
                                it -> it.get(0).ship(it.get(1), 10_000_000)))
                .isEmpty();
    }

    @Test
    void aCrashHitsTheMachineAndAKillOneEntity() {
        assertThat(runningAfter(TWO_MACHINES, "crash: { nodes: [e1] }"))
                .containsExactly("e2", "e4");
        assertThat(runningAfter(TWO_MACHINES, "kill: { nodes: [e1] }"))
                .containsExactly("e2", "e3", "e4");
        assertThat(runningAfter(TWO_MACHINES, "kill: { nodes: [m2] }")).containsExactly("e1", "e3");
        assertThat(
                        runningAfter(
                                TWO_MACHINES,
                                "crash: { nodes: { nodes: [m], mode: percent, share: 50% } }"))
                .hasSize(2);
    }

    @Test
    void aSplitCutsOffTheWholeMachine() {
        assertThat(
                        log(
                                TWO_MACHINES.fault(
                                        "{ during: 0s..1s, network-split: { groups: [[e3]] } }"),
                                it -> it.forEach(each -> each.take(""))))
                .containsExactly("10 e2", "10 e4");
    }

    @Test
    void machinesAreDealtOverTheZones() {
        var zoned = TWO_MACHINES.with("topology.zones", 2);
        assertThat(runningAfter(zoned, "zone-outage: { zones: [z1] }")).containsExactly("e1", "e3");
        assertThat(
                        runningAfter(
                                zoned.with("topology.machines.m.zones", "[z1]"),
                                "zone-outage: { zones: [z1] }"))
                .isEmpty();
        assertThatThrownBy(zoned.with("topology.machines.m.zones", "[z2]")::scenario)
                .hasMessageContaining("unknown zone 'z2'");
    }

    @ParameterizedTest
    @CsvSource({"true, kill, 20", "false, kill, 1000", "true, crash, 1000"})
    void onlyARunningMachineRefusesACall(boolean refuses, String fault, long millis) {
        var run = TWO_MACHINES.with("topology.network.refuses", refuses).start();
        run.inject(fault + ": { nodes: [e1] }");
        assertThatThrownBy(() -> run.call(run.entity("e1", Worker.class)::version))
                .isExactlyInstanceOf(
                        millis == 20
                                ? ConnectionRefusedException.class
                                : CallTimeoutException.class);
        assertThat(run.now()).isEqualTo(ofMillis(millis));
    }

    @Test
    void aRollingRestartBringsAnotherVersion() throws Exception {
        var sketch =
                scenario(Worker.class, 2)
                        .with(
                                "entities.next",
                                "{ class: %s, versionOf: e, label: second }"
                                        .formatted(NewWorker.class.getCanonicalName()));
        var run =
                sketch.fault(
                                "{ at: 1s, restart: { nodes: [e], takes: 1s, rolling: true,"
                                        + " version: next } }")
                        .start();
        run.runFor(ofMillis(900));
        assertThat(run.call(run.entity("e1", Worker.class)::version)).isEqualTo("first");
        run.runFor(ofSeconds(3));
        assertThat(run.call(run.entity("e2", Worker.class)::version)).isEqualTo("second");
        assertThatThrownBy(
                        sketch.fault("{ at: 1s, restart: { nodes: [e], takes: 1s, version: nxt } }")
                                ::scenario)
                .hasMessageContaining("'nxt' is no version");
    }

    @Test
    void rebuildingAMachineAtOnceCascadesAndALimitPreventsThat() {
        var small =
                example("rebuild")
                        .with("shards", 500)
                        .with("machines", 5)
                        .with("faults[0].wipe.nodes", "[host2]");
        var run = small.run();
        assertThat(EntityRuns.result(run, "never cascade").answer()).isEqualTo(Answer.VIOLATED);
        assertThat(String.join(" ", run.result().mechanism().orElseThrow().lines()))
                .contains("outgoing port of host3", "transfers of install", "loop:");
        small.with("concurrency", 10).run().mustHold();
    }
}
