package io.faultline.model.runtime.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.faultline.model.fault.Pause;
import io.faultline.model.runtime.wire.RecordedWrite;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/// If the deliveries of a broker cannot be read, a run waits for them after each fault. It does not
/// wait for other servers.
class UnreadDeliveriesTest {
    private static final String ANY_DELIVERY = "deliver *";
    private static final int FAULT_END_MILLIS = 100_000;

    private final Lan lan =
            Lan.of(2, 1).withFaultDuring(1000, FAULT_END_MILLIS, new Pause(Hosts.SECOND_HOST));

    private ReplayedBroker server;

    private void listenOn(int port) {
        server = new ReplayedBroker(lan, port);
    }

    private void send(byte[] bytes) {
        server.deliver(new RecordedWrite("1", true, bytes));
    }

    private void endFault() {
        server.assertNothingAwaited();
        lan.advanceTime(FAULT_END_MILLIS - lan.now() + 1);
    }

    /// As the JDK sends it.
    private static byte[] clientHello(String... protocols)
            throws GeneralSecurityException, SSLException {
        var engine = SSLContext.getDefault().createSSLEngine("server.example", 443);
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        engine.setSSLParameters(parameters);
        var hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }

    @ParameterizedTest
    @ValueSource(ints = {5671, 4222, 8883, 9093})
    void aBrokerBehindTlsIsAwaitedAfterAFault(int port) throws Exception {
        listenOn(port);
        send(clientHello());
        endFault();

        server.assertAwaitedFor(66, ANY_DELIVERY);
    }

    @Test
    void aFaultNeedNotEndToBeFollowedByAWait() throws Exception {
        listenOn(5671);
        send(clientHello());
        lan.advanceTime(1000);

        server.assertAwaitedFor(66, ANY_DELIVERY);
    }

    @Test
    void natsBehindTlsIsRecognisedOnAnyPortByItsGreeting() throws Exception {
        listenOn(7000);
        server.replay("nats.txt", 1, 1);
        send(clientHello());
        endFault();

        server.assertAwaitedFor(66, ANY_DELIVERY);
    }

    @ParameterizedTest
    @CsvSource({"443, ''", "6379, ''", "5432, postgresql", "9093, h2", "9093, spdy/3 http/1.1"})
    void aDatabaseOrAnApiBehindTlsIsNotAwaited(int port, String protocols) throws Exception {
        listenOn(port);
        send(protocols.isEmpty() ? clientHello() : clientHello(protocols.split(" ")));
        endFault();

        server.assertNothingAwaited();
    }

    @Test
    void aBrokerWithAnUnknownProtocolIsAwaitedAfterAFault() {
        listenOn(5672);
        send("AMQP\0\1\0\0".getBytes(ISO_8859_1)); // version 1.0
        endFault();

        server.assertAwaitedFor(66, ANY_DELIVERY);
    }

    @ParameterizedTest
    @CsvSource({"8883, GET / HTTP/1.1", "8883, PRI * HTTP/2.0", "9092, any other protocol"})
    void anotherServerOnThePortOfABrokerIsNotAwaited(int port, String request) {
        listenOn(port);
        send((request + "\r\n\r\n").getBytes(ISO_8859_1));
        endFault();

        server.assertNothingAwaited();
    }

    @Test
    void aBrokerThatIsReadIsNotAwaitedWithoutAReason() {
        listenOn(9092);
        server.replay("kafka.txt", 1, RecordedWrite.in("kafka.txt").size());
        endFault();

        server.assertNothingAwaited();
    }

    @Test
    void aConsumerThatCanNoLongerBeReadIsAwaitedOnAnyPort() {
        listenOn(7000);
        server.replay("amqp.txt", 1, 30);
        send("\1\0\0\0\0\0\0x".getBytes(ISO_8859_1)); // a frame without its end
        endFault();

        server.assertAwaitedFor(66, ANY_DELIVERY);
    }

    /// The message classes of Kafka 4.1 have written a lock of 30 s, and then one of 2 minutes.
    @ParameterizedTest
    @CsvSource({"2, 66", "4, 126"})
    void aShareGroupIsAwaitedBeyondItsAcquisitionLock(int lastLine, int awaitedSeconds) {
        listenOn(7000);
        server.replay("kafka-share.txt", 1, lastLine);
        endFault();

        server.assertAwaitedFor(awaitedSeconds, ANY_DELIVERY);
    }
}
