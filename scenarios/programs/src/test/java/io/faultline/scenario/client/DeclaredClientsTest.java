package io.faultline.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.DefectiveShop;
import io.faultline.scenario.DefectiveShop.Flaw;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// Declared clients catch each defect of a service with the check that is meant for it, and pass
/// the healthy service under the same faults.
public class DeclaredClientsTest {

    private static final String ORDER_CLIENT =
            """
            http: { hosts: shop, timeout: 500ms, retries: 2 }, \
            write: { post: /orders, headers: { Idempotency-Key: $id }, json: { item: book, tags: [1, true, null] } }, \
            read: { get: /orders/$id }, list: { get: /orders, ids: "$[*].key" }, copy: { get: /events }\
            """;
    private static final String COMMON_HTTP_SETTINGS =
            "http: { hosts: shop }, rate: 30/s, keys: 2, ";
    private static final String REGISTER_CLIENT =
            COMMON_HTTP_SETTINGS
                    + "write: { put: /values/$key, body: $id }, read: { get: /values/$key }";
    private static final String LIST_CLIENT =
            COMMON_HTTP_SETTINGS
                    + "append: { post: /values/$key, body: $id }, read: { get: /values/$key }";
    private static final String BANK_CLIENT =
            COMMON_HTTP_SETTINGS
                    + """
                    accounts: [0, 1, 2], transfer: { post: /transfers, json: [$from, $to, $amount] }, \
                    balances: { get: /accounts, values: "$[*].balance" }\
                    """;
    private static final String TRANSACTION_CLIENT =
            COMMON_HTTP_SETTINGS + "transaction: { post: /transactions, json: $operations }";

    private static final List<String> ORDER_CHECKS =
            List.of(
                    "exactly-once",
                    "at-least-once",
                    "at-most-once",
                    "order-per-key",
                    "read-your-writes",
                    "convergence");
    private static final List<String> TRANSACTION_CHECKS =
            List.of("read-committed", "snapshot-isolation", "serializable", "strict-serializable");

    /// @param violatedChecks the checks that must be violated; the others must hold
    record Case(Flaw flaw, String client, List<String> checks, List<String> violatedChecks) {
        Case(Flaw flaw, String client, List<String> checks, String... violatedChecks) {
            this(flaw, client, checks, List.of(violatedChecks));
        }

        @Override
        public String toString() {
            return flaw + " trips " + violatedChecks + " of " + checks;
        }
    }

    static Stream<Case> cases() {
        var ofValues = List.of("linearizable", "read-your-writes");
        return Stream.of(
                new Case(Flaw.NONE, ORDER_CLIENT, ORDER_CHECKS),
                new Case(
                        Flaw.NO_DEDUPLICATION,
                        ORDER_CLIENT,
                        ORDER_CHECKS,
                        "exactly-once",
                        "at-most-once"),
                new Case(
                        Flaw.DROPS,
                        ORDER_CLIENT,
                        ORDER_CHECKS,
                        "exactly-once",
                        "at-least-once",
                        "read-your-writes"),
                new Case(
                        Flaw.WRITES_BEHIND,
                        ORDER_CLIENT,
                        List.of("at-least-once", "read-your-writes"),
                        "read-your-writes"),
                new Case(Flaw.PUBLISHES_LATE, ORDER_CLIENT, ORDER_CHECKS, "order-per-key"),
                new Case(Flaw.DUAL_WRITE, ORDER_CLIENT, ORDER_CHECKS, "convergence"),
                new Case(Flaw.NONE, REGISTER_CLIENT, ofValues),
                new Case(Flaw.WRITES_BEHIND, REGISTER_CLIENT, ofValues, ofValues),
                new Case(Flaw.NONE, LIST_CLIENT, List.of("linearizable", "exactly-once")),
                new Case(
                        Flaw.NO_LOCK,
                        LIST_CLIENT,
                        List.of("linearizable", "exactly-once"),
                        "linearizable",
                        "exactly-once"),
                new Case(Flaw.NONE, BANK_CLIENT, List.of("conserved-total")),
                new Case(Flaw.NO_LOCK, BANK_CLIENT, List.of("conserved-total"), "conserved-total"),
                new Case(Flaw.NONE, TRANSACTION_CLIENT, TRANSACTION_CHECKS),
                new Case(
                        Flaw.SNAPSHOTS,
                        TRANSACTION_CLIENT,
                        TRANSACTION_CHECKS,
                        "serializable",
                        "strict-serializable"),
                new Case(
                        Flaw.READS_COMMITTED,
                        TRANSACTION_CLIENT,
                        TRANSACTION_CHECKS,
                        "snapshot-isolation",
                        "serializable",
                        "strict-serializable"),
                new Case(
                        Flaw.NO_ROLLBACK,
                        TRANSACTION_CLIENT,
                        TRANSACTION_CHECKS,
                        TRANSACTION_CHECKS));
    }

    /// The checks that have a mutant here.
    public static Stream<String> checksWithMutants() {
        return cases().flatMap(it -> it.violatedChecks.stream());
    }

    /// @param settings paths, each followed by its value
    private static Scenario scenario(
            Flaw flaw, String client, List<String> checks, String... settings) {
        var text =
                """
                apiVersion: faultline/v2
                name: shop
                programs:
                  shop: { main: %s, arguments: [%s] }
                clients:
                  buyer: { %s }
                phases: { chaos: 8s, quiet: 3s, verify: 2s }
                faults: [{ at: 1s, for: 1200ms, pause: { nodes: [shop] } }]
                expect: { always: %s }
                """
                        .formatted(DefectiveShop.class.getName(), flaw, client, checks);
        var sets = new LinkedHashMap<String, String>();
        for (int i = 0; i < settings.length; i += 2) {
            sets.put(settings[i], settings[i + 1]);
        }
        return new ScenarioParser(Judge.VOCABULARY).parse(new Source("shop.yaml", text), sets);
    }

    private static Run runOrders(Flaw flaw, String... settings) {
        return Run.of(scenario(flaw, ORDER_CLIENT, List.of("exactly-once"), settings), "", "");
    }

    private static Judgement judgement(Run run, String name) {
        var found =
                run.result().verdict().judgements().stream()
                        .filter(it -> it.name().equals(name))
                        .findFirst();
        assertThat(found).as(run::summary).isPresent();
        return found.orElseThrow();
    }

    private static Stream<String> printedLines(Run run) {
        return run.result().trace().all(Printed.class).map(Printed::line);
    }

    @Test
    void faultsWaitUntilTheServiceIsReadyAndARetriedRequestCountsAsOneCall() {
        var run = runOrders(Flaw.STARTS_SLOWLY).mustHold();
        var chaos = run.result().phases().chaos();
        assertThat(Duration.ofNanos(chaos.nanos()))
                .isBetween(Duration.ofSeconds(9), Duration.ofSeconds(10));
        assertThat(run.result().trace().only(FaultInjected.class))
                .singleElement()
                .extracting(it -> it.time())
                .isEqualTo(chaos.plus(Duration.ofSeconds(1)));
        assertThat(printedLines(run))
                .anyMatch(line -> line.startsWith("retrying") && line.contains("timed out"));
        assertThat(
                        run.result().clientHistory().calls().stream()
                                .filter(it -> it.operationName().equals("add"))
                                .map(ClientCall::writtenValue))
                .doesNotHaveDuplicates();
    }

    /// Deadlocks two threads after the given number of milliseconds.
    public static final class LateDeadlock {
        private LateDeadlock() {}

        public static void main(String[] arguments) throws InterruptedException {
            var first = new ReentrantLock();
            var second = new ReentrantLock();
            first.lock();
            Thread.sleep(Long.parseLong(arguments[0])); // virtual time
            new Thread(
                            () -> {
                                second.lock();
                                first.lock();
                            })
                    .start();
            Thread.sleep(1);
            second.lock();
        }
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aDeadlockJustBeforeTheEndIsFoundAlthoughTheWarmupWasExtended() {
        var program =
                "{ main: "
                        + LateDeadlock.class.getName().replace("$", "$$")
                        + ", arguments: [%s] }";
        var healthy =
                runOrders(Flaw.STARTS_SLOWLY, "programs.other", program.formatted(600_000))
                        .mustHold();
        long end = Duration.ofNanos(healthy.result().phases().end().nanos()).toMillis();

        var run = runOrders(Flaw.STARTS_SLOWLY, "programs.other", program.formatted(end - 10));

        assertThat(run.result().trace().only(ThreadDeadlock.class)).hasSize(1);
        assertThat(run.result().verdict().answer()).isEqualTo(Answer.VIOLATED);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("slow")
    @Tag("programs")
    void eachDefectViolatesExactlyTheExpectedChecks(Case expected) {
        var run = Run.of(scenario(expected.flaw, expected.client, expected.checks), "", "");
        for (var check : expected.checks) {
            var judgement = judgement(run, check);
            assertThat(judgement.answer())
                    .as(() -> check + " in " + run.summary())
                    .isEqualTo(
                            expected.violatedChecks.contains(check)
                                    ? Answer.VIOLATED
                                    : Answer.HELD);
            assertThat(judgement.witness().isPresent())
                    .isEqualTo(expected.violatedChecks.contains(check));
        }
        assertThat(run.held()).as(run::summary).isEqualTo(expected.violatedChecks.isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    http.port  | 81           | cannot connect to shop:81
                    write.post | /order       | POST shop:8080/order got status 404 'no such resource'
                    write.json | { a: 1 }     | got status 400 '{"a":1}'
                    list.ids   | "$[*].id"    | 'list' does not return it; if no fault explains that, check its request and 'ids'
                    read.get   | /events/$id  | which was never written
                    http.ok    | [201]        | got status 200
                    """)
    @Tag("slow")
    @Tag("programs")
    void aMisconfiguredClientIsInconclusiveWithTheReason(
            String setting, String value, String reason) {
        var run =
                runOrders(
                        Flaw.NONE, "clients.buyer." + setting, value, "clients.readyWithin", "3s");
        assertThat(run.result().verdict().answer()).as(run::summary).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(judgement(run, "clients are ready").finding()).contains(reason);
        assertThat(run.result().trace().has(FaultInjected.class)).isFalse();
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aRunIsInconclusiveIfAllWritesAfterTheWarmupAreRefused() {
        var run = runOrders(Flaw.TAKES_ONE_ORDER);
        assertThat(run.summary()).startsWith("INCONCLUSIVE").doesNotContain("keep writing");
        assertThat(judgement(run, "clients changed the state").finding())
                .startsWith("buyer: no write succeeded after the warm-up");
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void requestsFailOverButTheFinalReadNeedsEveryReplica() {
        var run =
                Run.of(
                        scenario(
                                Flaw.NONE,
                                ORDER_CLIENT,
                                List.of("at-most-once"),
                                "programs.shop.replicas",
                                "2",
                                "faults",
                                "[{ at: 0s, kill: { nodes: [shop2] } }]"),
                        "",
                        "");
        assertThat(run.result().clientHistory().calls())
                .filteredOn(it -> it.operationName().equals("add"))
                .hasSizeGreaterThan(40)
                .allMatch(it -> it.status() == ClientCall.Status.OK);
        assertThat(run.result().verdict().answer()).as(run::summary).isEqualTo(Answer.INCONCLUSIVE);
        assertThat(judgement(run, "clients read the final state").finding())
                .contains("shop2:8080", "could not connect");
        assertThat(judgement(run, "clients read the final state").concern())
                .as("--allow-vacuous excuses only coverage")
                .isEqualTo(Concern.COMPLETION);
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void anUnknownOutcomeIsNotRetriedWithoutAnId() {
        var run =
                Run.of(
                                scenario(
                                        Flaw.NONE,
                                        BANK_CLIENT,
                                        List.of("conserved-total"),
                                        "clients.buyer.http.retries",
                                        "2",
                                        "clients.buyer.http.timeout",
                                        "200ms"),
                                "",
                                "")
                        .mustHold();
        assertThat(printedLines(run))
                .anyMatch(line -> line.contains("has no answer: POST"))
                .noneMatch(line -> line.startsWith("retrying") && line.contains("POST"));
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aRestartedClientWritesNewIdsAndFinishes() {
        var run =
                runOrders(Flaw.NONE, "faults", "[{ at: 2s, for: 1s, crash: { nodes: [buyer] } }]")
                        .mustHold();
        assertThat(
                        printedLines(run)
                                .filter(line -> line.contains(": add "))
                                .map(line -> line.substring(line.lastIndexOf(' '))))
                .hasSizeGreaterThan(40)
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aFreshJvmReproducesTheRun() {
        var scenario =
                scenario(
                        Flaw.NONE,
                        ORDER_CLIENT,
                        ORDER_CHECKS,
                        "clients.second",
                        "{ " + BANK_CLIENT + " }",
                        "swarm",
                        "{}");
        assertThat(Run.of(scenario, "", "").result().fingerprint())
                .isEqualTo(
                        Run.of(scenario, new Run.Options("", "").inFreshJvm())
                                .result()
                                .fingerprint());
    }

    @ParameterizedTest
    @CsvSource({"all, HELD", "0, VIOLATED"})
    @Tag("slow")
    @Tag("programs")
    void kafkaLosesRecordsOnlyIfTheProducerWaitsForNoAcknowledgement(String acks, Answer expected) {
        var text =
                """
                apiVersion: faultline/v2
                name: events
                programs:
                  events: { service: kafka }
                clients:
                  producer:
                    kafka: { hosts: events, properties: { acks: %s } }
                    write: { topic: orders, json: { id: $id } }
                    list: { topic: orders, ids: $.id }
                phases: { chaos: 6s, quiet: 15s, verify: 4s }
                faults: [{ at: 1s, for: 1s, pause: { nodes: [events] } }, { at: 1900ms, for: 1s, kill: { nodes: [events] } }]
                expect: { always: [exactly-once, order-per-key] }
                """
                        .formatted(acks);
        var run =
                Run.of(
                        new ScenarioParser(Judge.VOCABULARY)
                                .parse(new Source("events.yaml", text), Map.of()),
                        "",
                        "");
        assertThat(judgement(run, "exactly-once").answer()).as(run::summary).isEqualTo(expected);
        assertThat(judgement(run, "order-per-key").answer())
                .as(run::summary)
                .isEqualTo(Answer.HELD);
    }
}
