package io.faultline.scenario.entity;

import static io.faultline.report.PageOrder.inOrder;
import static io.faultline.scenario.entity.EntityRuns.result;
import static io.faultline.scenario.entity.EntityRuns.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.client.RefusedException;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.fault.MessageLoss;
import io.faultline.model.history.Operation;
import io.faultline.model.network.OwnMessages;
import io.faultline.report.page.HtmlReport;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.junit.ScenarioAssertions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Each check of entities fails for a defect, and holds for its healthy twin.
class EntityChecksTest {
    private static final String CRASH = "{ during: 3s..4s, crash: { nodes: [e1] } }";

    static class Store extends NodeEntity {
        private final String defect;
        private final boolean hasRestarted = disk().get("started", false);

        Store(String defect) {
            this.defect = defect;
            disk().put("started", true);
            disk().sync();
        }

        public String write(String value) {
            disk().put("x", value);
            if (!"unsynced".equals(defect)) {
                disk().sync();
            }
            return value;
        }

        public String read() throws RefusedException {
            if (hasRestarted && "refusing".equals(defect)) {
                throw new RefusedException("not ready");
            }
            work(ofMillis(10));
            return disk().get("x", "");
        }
    }

    static class Reader extends NodeEntity {
        private final int attempts;

        Reader(int attempts, Duration period) {
            this.attempts = attempts;
            every(period, () -> invoke(Operation.READ, "x", () -> read(1)));
        }

        @Override
        protected void start() {
            invoke(
                    Operation.WRITE,
                    "x",
                    "<b>7</b>",
                    () -> all(Store.class).getFirst().write("<b>7</b>"));
        }

        private String read(int attempt) throws RefusedException {
            try {
                return all(Store.class).getFirst().read();
            } catch (CallTimeoutException e) {
                if (attempt == attempts) {
                    throw e;
                }
                return read(attempt + 1);
            }
        }
    }

    static Sketch register(String defect) {
        return scenario(Store.class, 1)
                .with("entities.e.defect", defect)
                .entities("c", Reader.class, 1)
                .with("entities.c.attempts", 1)
                .with("entities.c.period", "100ms")
                .always("linearizable");
    }

    @ParameterizedTest
    @CsvSource({"unsynced, linearizable", "refusing, the system ends healthy"})
    void clientsGetTheHistoryAndRecoveryChecks(String defect, String check) {
        assertThat(result(register(defect).fault(CRASH).run(), check).answer())
                .isEqualTo(Answer.VIOLATED);
        register("none").fault(CRASH).run().mustHold();
    }

    @Test
    void aClientThatOnlyReadsAfterTheFaultShowsOnlyTheRecoveryOfReads() {
        assertThat(result(register("none").fault(CRASH).run(), "reads make progress").finding())
                .isEqualTo(
                        "no write succeeded after the last fault; keep writing to check writes"
                                + " too");
    }

    @Test
    void anOutageIsMeasuredFromTheCallsOfClients() {
        register("none")
                .fault("{ during: 3s..7s, isolation: { nodes: [e] } }")
                .threshold("success.gap", "max>4s", "max<4200ms")
                .run()
                .mustHold();
    }

    @ParameterizedTest
    @CsvSource({"4, VIOLATED", "1, HELD"})
    void retriesSustainAnOverload(int attempts, Answer answer) {
        var run =
                register("none")
                        .with("expect", "{ never: [metastable] }")
                        .with("entities.c.attempts", attempts)
                        .with("entities.c.period", "20ms")
                        .fault("{ during: 5s..9s, pause: { nodes: [e] } }")
                        .quiet("30s")
                        .run();
        assertThat(result(run, "never metastable").answer()).isEqualTo(answer);
    }

    static class Flasher extends NodeEntity {
        private boolean isOn;

        Flasher(Duration offset) {
            after(
                    ofSeconds(1).plus(offset.multipliedBy(index())),
                    () -> {
                        isOn = true;
                        sleep(Duration.ofNanos(2));
                        isOn = false;
                    });
        }

        @Invariant
        static boolean atMostOneIsOn(List<Flasher> all) {
            return all.stream().filter(it -> it.isOn).count() < 2;
        }
    }

    @ParameterizedTest
    @CsvSource({"1ns, VIOLATED", "3ns, HELD"})
    void anInvariantSeesAStateThatLastsOneNanosecond(String offset, Answer answer) {
        assertThat(
                        scenario(Flasher.class, 2)
                                .with("entities.e.offset", offset)
                                .run()
                                .result()
                                .verdict()
                                .answer())
                .isEqualTo(answer);
    }

    @Test
    void anInvariantThatSawNoEntityIsInconclusive() {
        var run =
                scenario(Flasher.class, 2)
                        .with("entities.e.offset", "1ns")
                        .fault("{ at: 0s, crash: { nodes: [e] } }")
                        .run();
        assertThat(result(run, "atMostOneIsOn").answer()).isEqualTo(Answer.INCONCLUSIVE);
    }

    static class Counter extends NodeEntity {
        private int count;

        Counter() {
            every(ofSeconds(1), () -> count++);
        }

        @Invariant
        static boolean neverDecreases(Counter counter, Map<Counter, Integer> highest) {
            return highest.merge(counter, counter.count, Math::max) == counter.count;
        }

        @Invariant(eventually = true)
        static boolean reachesEight(Counter counter) {
            return counter.count >= 8;
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "during: 3s..4s, crash | VIOLATED | VIOLATED",
                "during: 3s..4s, pause | HELD | HELD",
                "at: 3s, pause | HELD | INCONCLUSIVE"
            })
    void anInvariantRemembersAcrossCrashesAndAnEventualOneAwaitsTheEndOfFaults(
            String fault, Answer always, Answer eventually) {
        var run = scenario(Counter.class, 2).fault("{ " + fault + ": { nodes: [e2] } }").run();
        assertThat(result(run, "neverDecreases").answer()).isEqualTo(always);
        assertThat(result(run, "eventually reachesEight").answer()).isEqualTo(eventually);
    }

    @Test
    void aLoneRandomFaultDoesNotAimAtAMessageOfTheWarmUp() {
        var scenario =
                register("none")
                        .with("phases.warmup", "1s")
                        .with("swarm", "{ faults: 1, kinds: [message-loss] }")
                        .scenario();
        assertThat(
                        LongStream.rangeClosed(1, 40)
                                .mapToObj(it ->
                                        scenario.withSeed(it).drawn().faults().getFirst().fault()))
                .<List<?>>map(it -> ((MessageLoss) it).messages())
                .contains(List.of(new OwnMessages("read")))
                .doesNotContain(List.of(new OwnMessages("write")));
    }

    @Test
    void aJUnitSearchFailsWithItsSeedAndItsReport() {
        ScenarioAssertions.assertHolds(register("none").fault(CRASH), "5..7");
        assertThatThrownBy(() ->
                        ScenarioAssertions.assertHolds(register("unsynced").fault(CRASH), "5..7"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("seed 5 of", "linearizable", "report.html", "replay");
    }

    @Test
    void theDiagramOfALongRunShowsTheOldWriteTheCrashAndTheStateAsText(@TempDir Path folder)
            throws IOException {
        var run =
                register("unsynced")
                        .chaos("201s")
                        .fault("{ during: 199s..200s, crash: { nodes: [e] } }")
                        .run();
        var page = Files.readString(new HtmlReport().write(run.result(), folder));
        var diagram =
                page.substring(
                        page.indexOf("<h2 id=\"sequence\""), page.indexOf("<h2 id=\"when\""));
        assertThat(diagram)
                .hasSizeLessThan(100_000)
                .containsPattern(
                        inOrder(
                                "c1 to e1: write(value=&quot;&lt;b&gt;7&lt;/b&gt;&quot;)",
                                "steps omitted",
                                "node e1 crashes",
                                "loses its unsynced writes",
                                "receiver down",
                                "<dt>hasRestarted</dt><dd>true</dd>"));
        assertThat(page).doesNotContain("<b>7");
    }

    static class Voter extends NodeEntity {
        private int votes;

        @Override
        protected void start() {
            if (index() > 0) {
                after(ofSeconds(index()), () -> all(Voter.class).getFirst().vote());
            }
        }

        public void vote() {
            votes++;
        }

        @Invariant
        static boolean isNotUnanimous(Voter voter) {
            return voter.votes < 5;
        }
    }

    @Test
    void theDiagramShowsEachVoteOfARoundAndFaultsAsTheyAreWritten(@TempDir Path folder)
            throws IOException {
        var run =
                scenario(Voter.class, 6)
                        .fault("{ during: 0s..9s, message-delay: { extra: 140ms } }")
                        .run();
        assertThat(Files.readString(new HtmlReport().write(run.result(), folder)))
                .containsPattern(
                        inOrder(
                                "fault 0 begins",
                                "message-delay: { extra: 140ms }",
                                "e2 to e1: vote",
                                "e3 to e1: vote",
                                "e4 to e1: vote"));
    }

    static class ByteClient extends NodeEntity {
        ByteClient(int read) {
            invoke(Operation.WRITE, "x", new byte[] {1, 2}, () -> null);
            after(
                    ofSeconds(1),
                    () -> invoke(Operation.READ, "x", () -> new byte[] {1, (byte) read}));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, VIOLATED", "2, HELD"})
    void aHistoryComparesArraysByTheirItems(int read, Answer answer) {
        var run =
                scenario(ByteClient.class, 1)
                        .with("entities.e.read", read)
                        .always("linearizable")
                        .run();
        assertThat(result(run, "linearizable").answer()).isEqualTo(answer);
    }

    static class Stopwatch extends NodeEntity {
        Stopwatch() {
            IntStream.rangeClosed(1, 5).forEach(it -> measure("lap" + it, ofSeconds(it)));
        }
    }

    @Test
    void theSummaryCountsTheLatenciesThatItOmits() {
        assertThat(scenario(Stopwatch.class, 1).run().summary())
                .containsSubsequence("lap5", "lap3", "and 2 more in the report");
    }

    static class Member extends NodeEntity {
        private final List<Member> peers = others(Member.class);
        private final String route;
        private int term = 1;

        Member(String route) {
            this.route = route;
        }

        int currentTerm() {
            return term;
        }

        @Invariant
        static boolean peerHasNoTerm(Member member, List<Member> running) {
            var peer = member.peers.getFirst();
            return switch (member.route) {
                case "field" -> peer.term == 0;
                case "method" -> peer.currentTerm() == 0;
                default -> running.stream().filter(peer::equals).allMatch(it -> it.term == 0);
            };
        }
    }

    @ParameterizedTest
    @CsvSource({"field", "method"})
    void anInvariantCannotMistakeAReferenceForItsEntity(String route) {
        var scenario = scenario(Member.class, 2);

        assertThatThrownBy(scenario.with("entities.e.route", route).run()::mustHold)
                .hasMessageContaining("the fields of e2 cannot be read through a reference");
        assertThat(
                        result(scenario.with("entities.e.route", "list").run(), "peerHasNoTerm")
                                .answer())
                .isEqualTo(Answer.VIOLATED);
    }
}
