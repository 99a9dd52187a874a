package io.faultline.model.runtime.net;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.faultline.linux.TcpCalls;
import io.faultline.model.history.DueRedeliveries;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.runtime.wire.BrokerReader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A run knows for how long a broker may repeat a delivery. The tests replay lines of the
/// recordings of real clients and brokers.
class RedeliveriesTest {
    private static final int CONSUMER = 0;
    private static final int BROKER = 1;

    // The last lines of steps in the recordings.
    private static final int AMQP_DELIVERED = 27;
    private static final int AMQP_ACKNOWLEDGED = 30;
    private static final int NATS_DELIVERED = 25;
    private static final int NATS_REDELIVERED = 27;
    private static final int NATS_ACKNOWLEDGED = 29;
    private static final int KAFKA_JOINED = 44;
    private static final int KAFKA_DELIVERED = 50;
    private static final int KAFKA_LEFT = 82;

    /// The first line of the connection to the coordinator of the group.
    private static final int COORDINATOR_START = 35;

    private static final String NATS_ACK = "PUB $JS.ACK.ORDERS.w.1.1.1.0.0 4\r\n%s\r\n";

    private final Lan lan = Lan.of(2, 1);

    /// Both ends, by their names in a recording.
    private final Map<String, TcpCalls[]> connections = new HashMap<>();

    private TcpCalls listener = lan.openListener(BROKER);

    private static List<String> linesOf(String recording) throws IOException {
        try (var in = BrokerReader.class.getResourceAsStream(recording)) {
            return new String(in.readAllBytes(), ISO_8859_1).lines().toList();
        }
    }

    private void replay(String recording, int firstLine, int lastLine) throws IOException {
        linesOf(recording).subList(firstLine - 1, lastLine).forEach(this::replay);
    }

    private void replay(String line) {
        var words = line.split(" ");
        var ends = connections.computeIfAbsent(words[0], _ -> connect());
        int sender = ">".equals(words[1]) ? CONSUMER : BROKER;
        lan.now(() -> Lan.write(ends[sender], Base64.getDecoder().decode(words[2])));
        lan.advanceTime(5).read(ends[1 - sender]);
    }

    private TcpCalls[] connect() {
        var client = lan.connect(CONSUMER, BROKER);
        lan.advanceTime(5);
        return new TcpCalls[] {client, lan.now(listener::accept)};
    }

    private void sendAsKafkaClient(String kind) throws IOException {
        replay(
                linesOf("kafka-groups.txt").stream()
                        .filter(it -> it.startsWith(kind))
                        .findFirst()
                        .orElseThrow());
    }

    private void crash(int machine, int downSeconds) {
        lan.now(() -> lan.machine(machine).powerOff());
        connections.clear();
        lan.advanceTime(1000L * downSeconds);
        if (machine == BROKER) {
            listener = lan.openListener(BROKER);
        }
    }

    private List<String> awaitedIn(int seconds) {
        long then = Duration.ofMillis(lan.now()).plusSeconds(seconds).toNanos();
        return DueRedeliveries.in(lan.run().trace(), Long.MAX_VALUE, then).stream()
                .map(CallObserved::call)
                .toList();
    }

    private void assertAwaitedFor(int seconds, String delivery) {
        assertThat(awaitedIn(seconds - 1)).containsExactly(delivery);
        assertThat(awaitedIn(seconds + 1)).isEmpty();
    }

    @Test
    void messagesOfACrashedAmqpConsumerAreAwaitedUntilTheBrokerNotices() throws IOException {
        replay("amqp.txt", 1, AMQP_DELIVERED);
        var brokerEnd = connections.get("1")[BROKER];
        crash(CONSUMER, 1);

        assertThat(awaitedIn(600)).containsExactly("deliver orders");
        lan.now(() -> brokerEnd.close());
        assertThat(awaitedIn(0)).isEmpty();
    }

    @Test
    void anAmqpAcknowledgementCountsOnceTheBrokerHasReadIt() throws IOException {
        replay("amqp.txt", 1, AMQP_ACKNOWLEDGED - 1);
        var ends = connections.get("1");
        var line = linesOf("amqp.txt").get(AMQP_ACKNOWLEDGED - 1);
        lan.now(() -> Lan.write(ends[CONSUMER], Base64.getDecoder().decode(line.split(" ")[2])));
        crash(CONSUMER, 1);

        assertThat(awaitedIn(600)).containsExactly("deliver orders");
        lan.read(ends[BROKER]);
        assertThat(awaitedIn(0)).isEmpty();
    }

    @Test
    void aRestartedAmqpBrokerMayRepeatMessagesOnceItsConsumerIsBack() throws IOException {
        replay("amqp.txt", 1, AMQP_ACKNOWLEDGED);
        assertThat(awaitedIn(0)).isEmpty();

        crash(BROKER, 20);
        assertAwaitedFor(46, "deliver orders");

        replay("amqp.txt", 1, 1);
        assertAwaitedFor(6, "deliver orders");
    }

    @ParameterizedTest
    @CsvSource({"1, 35", "50, 6"})
    void aRestartedJetStreamMayRepeatAcknowledgedMessagesAfterAckWait(
            int downSeconds, int awaitedSeconds) throws IOException {
        replay("nats.txt", 1, NATS_ACKNOWLEDGED);
        assertThat(awaitedIn(0)).isEmpty();

        crash(BROKER, downSeconds);
        replay("nats.txt", 1, 2);

        assertAwaitedFor(awaitedSeconds, "deliver ORDERS");
    }

    @Test
    void aRestartedBrokerThatGotNoAcknowledgementHasNoneToForget() throws IOException {
        replay("nats.txt", 1, NATS_DELIVERED - 1);
        crash(BROKER, 1);

        assertThat(awaitedIn(0)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"+WPI, true", "-NAK, true", "+ACK, false", "+NXT, false"})
    void progressAndRefusalDoNotSettleAMessage(String payload, boolean isAwaited)
            throws IOException {
        replay("nats.txt", 1, NATS_DELIVERED);
        var ends = connections.get("1");
        lan.write(ends[CONSUMER], NATS_ACK.formatted(payload));
        lan.advanceTime(5).read(ends[BROKER]);
        crash(CONSUMER, 1);

        assertThat(awaitedIn(600)).hasSize(isAwaited ? 1 : 0);
    }

    @Test
    void aLiveConsumersMessageIsAwaitedUntilItIsAcknowledged() throws IOException {
        replay("nats.txt", 1, NATS_DELIVERED);
        assertAwaitedFor(36, "deliver ORDERS");

        replay("nats.txt", NATS_DELIVERED + 1, NATS_REDELIVERED - 1);
        assertThat(awaitedIn(600)).as("after its refusal").containsExactly("deliver ORDERS");

        replay("nats.txt", NATS_REDELIVERED, NATS_ACKNOWLEDGED);
        assertThat(awaitedIn(0)).isEmpty();
    }

    @Test
    void recordsOfADeadKafkaConsumerAreAwaitedUntilItsSessionHasExpired() throws IOException {
        replay("kafka.txt", 1, KAFKA_DELIVERED);
        assertThat(awaitedIn(0)).isEmpty();

        crash(CONSUMER, 1);
        assertAwaitedFor(65, "deliver orders");

        replay("kafka.txt", COORDINATOR_START, KAFKA_JOINED);
        assertAwaitedFor(50, "deliver orders");
    }

    @ParameterizedTest
    @CsvSource({"join, 14", "static, 6"})
    void onlyAStaticMemberResumesBeforeItsSessionHasExpired(String join, int awaitedSeconds)
            throws IOException {
        replay("kafka.txt", 1, KAFKA_LEFT);
        sendAsKafkaClient(join);
        crash(CONSUMER, 1);
        sendAsKafkaClient(join);
        sendAsKafkaClient("offsets");

        assertAwaitedFor(awaitedSeconds, "deliver orders");
    }

    @ParameterizedTest
    @CsvSource({KAFKA_JOINED + "", KAFKA_LEFT + ""})
    void aKafkaConsumerThatHasFetchedNothingOrHasLeftIsNotAwaited(int lastLine) throws IOException {
        replay("kafka.txt", 1, lastLine);
        crash(CONSUMER, 1);

        assertThat(awaitedIn(0)).isEmpty();
    }

    @Test
    void aKafkaConsumerThatHangsUpCountsAsGoneUntilItsNextHeartbeat() throws IOException {
        replay("kafka.txt", 1, KAFKA_LEFT);
        sendAsKafkaClient("join");
        lan.now(() -> connections.get("join")[CONSUMER].close());
        assertThat(awaitedIn(0)).containsExactly("deliver orders");

        sendAsKafkaClient("heartbeat");
        assertThat(awaitedIn(0)).isEmpty();
    }
}
