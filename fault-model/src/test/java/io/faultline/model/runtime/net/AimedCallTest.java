package io.faultline.model.runtime.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.Stream;

class AimedCallTest {
    @ParameterizedTest
    @CsvSource({
        "PUB, nats, true",
        "PING, nats, true",
        "CONNECT, , true",
        "PING, redis, false",
        "publish orders, nats, false"
    })
    void aBrokerKeepsItsEarlierNamesOnlyForAFaultThatMayAimAtIt(
            String name, String callee, boolean keepsNames) {
        var call = new AimedCall(name, Stream.ofNullable(callee).toList());

        assertThat(call.isEarlierNameAt(new NodeId("nats"), 4222)).isEqualTo(keepsNames);
    }
}
