package io.faultline.model.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.faultline.jdk.GuestReport.TablesRead.Routine;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.effect.EffectReport.CallKind;
import io.faultline.model.history.BrokerMessage;
import io.faultline.model.history.BrokerMessage.Role;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.runtime.effect.Change;
import io.faultline.model.runtime.effect.EffectSettings;
import io.faultline.model.runtime.net.CallLog.Exchange;
import io.faultline.model.runtime.wire.CallReader;
import io.faultline.model.runtime.wire.CallReader.Call;
import io.faultline.model.runtime.wire.HttpRoutes;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A call is uncompared if it makes or causes a write that was left out. Here, the table `orders`
/// is compared, and `fees` is not.
class UncomparedCallsTest {
    private static final String ORDER = "INSERT INTO orders";
    private static final String FEE = "INSERT INTO fees";

    private final EffectSettings settings =
            new EffectSettings(
                    List.of(new NodeId("db")),
                    List.of(new NodeId("redis")),
                    UnaryOperator.identity(),
                    Duration.ofSeconds(20),
                    (_, _) -> false);
    private final Callees callees = new Callees(settings);
    private final RecordedCalls calls = new RecordedCalls(callees);

    private Set<String> compared = Set.of("orders", "Redis stock");
    private Set<String> leftOut = Set.of("fees");
    private Set<String> unread = Set.of();
    private Optional<List<Routine>> routines = Optional.of(List.of());

    @BeforeEach
    void beginLearning() {
        callees.beginLearning();
    }

    private void send(String from, String to, Call call) {
        var exchange =
                new Exchange(
                        new NodeId(from),
                        new NodeId(to),
                        1,
                        call,
                        "db".equals(to),
                        false,
                        Optional.empty(),
                        false);
        callees.onAnyExchange(exchange);
        if ("test".equals(from)) {
            calls.onCallOfTest(exchange);
        } else {
            callees.onExchange(exchange);
            calls.onCallOfService(exchange);
        }
    }

    private void post(String from, String to, String path) {
        send(from, to, new Call("POST " + path, Access.WRITE, Optional.of("POST")));
    }

    private void write(String from, String sql) {
        send(
                from,
                "db",
                new Call(sql, Access.WRITE, Optional.empty(), Optional.empty(), List.of(sql)));
    }

    /// Sends commands as their reader classifies them. Those of an `EXEC` form a transaction.
    private void command(String name, String... commands) {
        var lines = String.join("\r\n", commands);
        var text = name.startsWith("EXEC") ? "MULTI\r\n" + lines + "\r\nEXEC" : lines;
        var read =
                new CallReader(6379, new HttpRoutes())
                        .readRequests(("*1\r\n$4\r\nPING\r\n" + text + "\r\n").getBytes(UTF_8));
        assertThat(read.getLast().name()).isEqualTo(name);
        send("api", "redis", read.getLast());
    }

    private void query(String from, String sql) {
        send(from, "db", new Call(sql, Access.READ, Optional.empty()));
    }

    private void message(String from, String to, Role role, String name) {
        var access = role == Role.DELIVERY ? Access.READ : Access.WRITE;
        var message = Optional.of(new BrokerMessage(role, false));
        send(from, to, new Call(name, access, Optional.empty(), message));
    }

    private static List<Change> insertsInto(String... tables) {
        return Stream.of(tables)
                .map(it ->
                        new Change(
                                new Change.Subject(it, Change.Operation.INSERT), new TreeMap<>()))
                .toList();
    }

    private void endStep(String... changed) {
        callees.onStepEnded();
        calls.onStepEnded(insertsInto(changed), true);
    }

    private List<String> uncompared(String... unreadServices) {
        var targets =
                new UncomparedCalls.Targets(
                        compared, leftOut, unread, Set.of(unreadServices), routines);
        return new UncomparedCalls(settings, callees, calls, targets)
                .find().stream().map(CallKind::name).toList();
    }

    @Test
    void eachRequestOnTheWayToALeftOutWriteIsUncompared() {
        write("billing", ORDER);
        write("billing", FEE);
        post("api", "billing", "/charges");
        write("store", ORDER);
        post("api", "store", "/items");
        write("api", ORDER);
        post("test", "api", "/buy");
        endStep("orders", "fees");
        write("api", ORDER);
        post("test", "api", "/reserve");
        endStep("orders");

        assertThat(uncompared()).containsExactlyInAnyOrder(FEE, "POST /charges", "POST /buy");
    }

    @Test
    void soAreTheMessagesThatLeadToItEvenIfTheyAreAcknowledgedLater() {
        for (var table : List.of("fees", "orders")) {
            message("api", "bus", Role.PUBLICATION, "publish " + table);
            post("test", "api", "/" + table);
            message("bus", "worker", Role.DELIVERY, "deliver " + table);
            write("worker", "INSERT INTO " + table);
            endStep(table);
        }
        message("worker", "bus", Role.ACKNOWLEDGEMENT, "ack fees");
        message("worker", "bus", Role.ACKNOWLEDGEMENT, "ack orders");
        endStep();

        assertThat(uncompared())
                .containsExactlyInAnyOrder(
                        FEE, "POST /fees", "publish fees", "deliver fees", "ack fees");
    }

    @Test
    void aWriteOfTheIdleSystemIsNotCausedByTheRequestBesideIt() {
        write("api", FEE);
        calls.onIdlePeriodEnded(insertsInto("fees"));
        write("api", FEE);
        write("api", ORDER);
        post("test", "api", "/buy");
        endStep("orders", "fees");
        write("api", FEE);
        endStep("fees");

        assertThat(uncompared()).containsExactly(FEE);
    }

    @Test
    void aWriteAfterTheEndOfTheTestMayComeFromAnyOfItsRequests() {
        write("api", ORDER);
        post("test", "api", "/buy");
        endStep("orders");
        write("api", FEE);
        endStep("fees");

        assertThat(uncompared()).containsExactlyInAnyOrder(FEE, "POST /buy");
    }

    @Test
    void aRequestThatReachesUnreadFilesIsUncompared() {
        write("archive", ORDER);
        post("api", "archive", "/files");
        post("test", "api", "/buy");
        endStep("orders");

        assertThat(uncompared()).isEmpty();
        assertThat(uncompared("archive")).containsExactlyInAnyOrder("POST /files", "POST /buy");
    }

    @Test
    void aStatementMayChangeALeftOutTableThroughATriggerOrAFunction() {
        query("api", "SELECT FROM orders");
        query("api", "SELECT charge (?)");
        write("api", ORDER);
        post("test", "api", "/buy");
        endStep("orders", "fees");
        write("api", "DELETE FROM orders");
        post("test", "api", "/cancel");
        endStep("orders");

        assertThat(uncompared()).containsExactlyInAnyOrder(ORDER, "SELECT charge (?)", "POST /buy");
    }

    private void defineTriggerOnOrders(String source) {
        routines =
                Optional.of(
                        List.of(
                                new Routine("orders", true, Optional.ofNullable(source)),
                                new Routine(
                                        "charge",
                                        false,
                                        Optional.of("insert into public.fees values (1)")),
                                new Routine("total", false, Optional.of("return 1"))));
    }

    @ParameterizedTest
    @CsvSource({
        "insert into FEES values (1), true",
        "perform charge(new.id), true",
        "execute 'insert into ' || tg_argv[0], true",
        ", true",
        "new.fees_due := total(), false"
    })
    void anotherWriteOfALeftOutTableDoesNotHideATrigger(String source, boolean isWriter) {
        defineTriggerOnOrders(source);
        query("api", "SELECT FROM orders WHERE id IN (?)");
        query("api", "SELECT total (?)");
        query("api", "SELECT charge (?)");
        write("api", ORDER);
        write("api", FEE);
        post("test", "api", "/buy");
        endStep("orders", "fees");
        write("api", "DELETE FROM orders");
        post("test", "api", "/cancel");
        endStep("orders");

        assertThat(uncompared().contains(ORDER)).isEqualTo(isWriter);
        assertThat(uncompared())
                .filteredOn(it -> !ORDER.equals(it))
                .containsExactlyInAnyOrder(FEE, "SELECT charge (?)", "POST /buy");
    }

    @ParameterizedTest
    @CsvSource({
        "select charge(id) from orders, SELECT FROM orders, true",
        "select total(id) from orders, SELECT FROM orders, false",
        "insert into notes values (charge(1)), INSERT INTO notes, true",
        "insert into notes values (total(1)), INSERT INTO notes, false"
    })
    void aFunctionCountsAlthoughTheNameOfItsStatementOmitsIt(
            String sql, String name, boolean isWriter) {
        defineTriggerOnOrders("return new");
        compared = Set.of("notes");
        var reader = new CallReader(5432, new HttpRoutes());
        reader.readRequests(ByteBuffer.allocate(9).putInt(9).putInt(3 << 16).array()); // start-up
        var text = (sql + "\0").getBytes(UTF_8);
        var query =
                ByteBuffer.allocate(5 + text.length)
                        .put((byte) 'Q')
                        .putInt(4 + text.length)
                        .put(text);
        send("api", "db", reader.readRequests(query.array()).getFirst());
        write("api", FEE);
        endStep("notes", "fees");

        assertThat(uncompared().contains(name)).isEqualTo(isWriter);
    }

    @Test
    void anyWriteMayHaveATriggerIfTheRoutinesAreUnknown() {
        routines = Optional.empty();
        write("api", ORDER);
        write("api", FEE);
        endStep("orders", "fees");

        assertThat(uncompared()).contains(ORDER);
    }

    @Test
    void aTriggerMayWriteATableThatIsNotReadEvenAfterTheTest() {
        unread = leftOut;
        post("test", "api", "/buy");
        endStep();
        write("api", ORDER);
        endStep("orders");

        assertThat(uncompared()).isEmpty();
        defineTriggerOnOrders("perform charge(1)");
        assertThat(uncompared()).containsExactlyInAnyOrder(ORDER, "POST /buy");
    }

    @ParameterizedTest
    @CsvSource({
        "EVAL source, eval source 1 stock",
        "EVAL 6b1b, EVALSHA 6b1b 1 stock",
        "FCALL sell, FCALL sell 1 stock",
        "EXEC after EVAL 6b1b, EVALSHA 6b1b 1 stock"
    })
    void aScriptMayWriteAnUnreadKeyThatItDoesNotName(String name, String script) {
        command(name, script);
        command("DECR", "DECR stock");
        post("test", "api", "/buy");
        endStep("Redis stock");

        assertThat(uncompared()).isEmpty();
        leftOut = Set.of("Redis limit:*");
        unread = leftOut;
        assertThat(uncompared()).containsExactlyInAnyOrder(name, "POST /buy");
    }

    @Test
    void aTruncatedCommandMayWriteAnUnreadKeyInItsLostPart() {
        command("MSET", "MSET" + " stock 1000000000000".repeat(30));
        command("DEL", "DEL stock");
        command("SET", "SET stock " + "1".repeat(512));
        post("test", "api", "/buy");
        endStep("Redis stock");

        assertThat(uncompared()).isEmpty();
        leftOut = Set.of("Redis limit:*");
        unread = leftOut;
        assertThat(uncompared()).containsExactlyInAnyOrder("MSET", "POST /buy");
    }

    @Test
    void aScriptMayWriteAKeyThatIsReadOnlyIfThatKeyChanges() {
        leftOut = Set.of("Redis fees");
        command("EVAL 6b1b", "EVALSHA 6b1b 1 stock");
        command("RPUSH", "RPUSH fees 1");
        post("test", "api", "/buy");
        endStep("Redis stock", "Redis fees");
        command("FCALL reserve", "FCALL reserve 1 stock");
        post("test", "api", "/reserve");
        endStep("Redis stock");

        assertThat(uncompared()).containsExactlyInAnyOrder("EVAL 6b1b", "RPUSH", "POST /buy");
    }

    @Test
    void aCleanUpDoesNotAccountForTheRowsOfATrigger() {
        write("janitor", "DELETE FROM fees");
        write("api", ORDER);
        post("test", "api", "/buy");
        endStep("orders", "fees");

        assertThat(uncompared()).contains(ORDER);
    }

    @Test
    void aTableThatTheServerChangesByItselfPointsToNoTrigger() {
        calls.onIdlePeriodEnded(insertsInto("fees"));
        write("api", ORDER);
        post("test", "api", "/buy");
        endStep("orders", "fees");

        assertThat(uncompared()).isEmpty();
    }
}
