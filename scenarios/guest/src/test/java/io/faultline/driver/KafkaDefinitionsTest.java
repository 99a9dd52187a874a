package io.faultline.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.runtime.wire.BrokerReader;
import io.faultline.model.runtime.wire.BrokerRequest;
import io.faultline.model.runtime.wire.Destinations;
import io.faultline.model.runtime.wire.GroupRequest;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Faultline reads every version of the messages that Kafka's client library defines. The messages
/// are made from its schemas, so an update of the library brings its new versions and fields here.
/// The test is in this module because this module has the library.
class KafkaDefinitionsTest {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(9);

    private final Destinations destinations = new Destinations();
    private final List<Object> heard = new ArrayList<>();

    /// The values of fields by name. Any other field gets some value of its type.
    private final Map<String, Object> values =
            new HashMap<>(
                    Map.of(
                            "name",
                            "orders",
                            "topic",
                            "orders",
                            "group_id",
                            "g",
                            "error_code",
                            (short) 0,
                            "replica_id",
                            -1,
                            "session_timeout_ms",
                            (int) SESSION_TIMEOUT.toMillis()));

    private final BrokerReader.Listener listener =
            new BrokerReader.Listener() {
                @Override
                public void onRequest(BrokerRequest request) {
                    onDelivery(request);
                }

                @Override
                public void onReply(BrokerRequest request, boolean isError) {
                    request.call().ifPresent(_ -> heard.add(isError ? "error" : "ok"));
                }

                @Override
                public void onDelivery(BrokerRequest delivery) {
                    delivery.call().ifPresent(it -> heard.add(it.name() + " " + it.access()));
                }

                @Override
                public void onGroupRequest(GroupRequest request) {
                    heard.add(request);
                }

                @Override
                public void onUnreadDeliveries(Duration knownTimeout) {
                    heard.add(knownTimeout);
                }

                @Override
                public void onUnreadVersion(String request, int version) {
                    heard.add("unread " + request + " " + version);
                }
            };

    @ParameterizedTest
    @CsvSource({
        "PRODUCE, publish orders UNCOMMITTED",
        "OFFSET_COMMIT, ack orders WRITE",
        "TXN_OFFSET_COMMIT, ack orders UNCOMMITTED",
        "END_TXN, commit transaction WRITE"
    })
    void aWriteIsNamedAndItsErrorIsSeen(ApiKeys api, String call) {
        learnTopicId(ApiKeys.METADATA.latestVersion());
        assertEachVersionGives(api, call, "ok");

        values.put("error_code", (short) 3);
        assertEachVersionGives(api, call, "error");
    }

    @ParameterizedTest
    @CsvSource({"-1, deliver orders READ", "2, replicate orders READ"})
    void aFetchOfAFollowerIsNoDelivery(int replica, String call) {
        learnTopicId(ApiKeys.METADATA.latestVersion());
        values.put("replica_id", replica);

        assertEachVersionGives(ApiKeys.FETCH, call);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONSUMER_GROUP_HEARTBEAT", "STREAMS_GROUP_HEARTBEAT"})
    void theEpochOfAHeartbeatTellsWhetherAMemberJoinsOrLeaves(ApiKeys api) {
        values.put("member_epoch", 0);
        assertEachVersionGives(api, new GroupRequest.Join("g", Duration.ofSeconds(50), true));

        values.put("member_epoch", 1);
        assertEachVersionGives(api, new GroupRequest.Heartbeat("g"));

        values.put("member_epoch", -1);
        assertEachVersionGives(api, new GroupRequest.Leave("g"));
    }

    @Test
    void theRequestsOfAClassicGroupAreRead() {
        values.put("group_instance_id", null);

        assertEachVersionGives(
                ApiKeys.JOIN_GROUP, new GroupRequest.Join("g", SESSION_TIMEOUT, false));
        assertEachVersionGives(ApiKeys.HEARTBEAT, new GroupRequest.Heartbeat("g"));
        assertEachVersionGives(ApiKeys.LEAVE_GROUP, new GroupRequest.Leave("g"));
        assertEachVersionGives(ApiKeys.OFFSET_FETCH, new GroupRequest.FetchOffsets("g"));
    }

    @Test
    void theAcquisitionLockOfAShareGroupIsRead() {
        values.put("acquisition_lock_timeout_ms", 45_000);

        assertEachVersionGives(
                ApiKeys.SHARE_FETCH, "Kafka request 78 UNKNOWN", Duration.ofSeconds(45), "ok");
    }

    @Test
    void eachVersionOfTheMetadataWithIdsNamesTheTopics() {
        int firstWithIds = 10;
        for (int version = firstWithIds; version <= ApiKeys.METADATA.latestVersion(); version++) {
            values.put("topic_id", new Uuid(version, version));
            learnTopicId(version);

            assertEachVersionGives(ApiKeys.FETCH, "deliver orders READ");
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "PRODUCE",
                "FETCH",
                "METADATA",
                "TXN_OFFSET_COMMIT",
                "STREAMS_GROUP_HEARTBEAT"
            })
    void aVersionThatNoClientHasYetIsReported(ApiKeys api) {
        short future = (short) (api.latestVersion() + 1);

        new BrokerReader(destinations, listener)
                .readClient(request(api, future, api.latestVersion()));

        assertThat(heard).startsWith("unread " + api.name() + " " + future);
    }

    private void learnTopicId(int metadataVersion) {
        exchange(ApiKeys.METADATA, (short) metadataVersion);
        assertThat(heard).isEmpty();
    }

    private void assertEachVersionGives(ApiKeys api, Object... expected) {
        for (short version = api.oldestVersion(); version <= api.latestVersion(); version++) {
            exchange(api, version);
            assertThat(heard.stream().distinct())
                    .as("%s %s", api, version)
                    .containsExactly(expected);
        }
    }

    private void exchange(ApiKeys api, short version) {
        heard.clear();
        var reader = new BrokerReader(destinations, listener);
        reader.readClient(request(api, version, version));
        reader.readBroker(
                frame(
                        ResponseHeaderData.SCHEMAS[api.responseHeaderVersion(version)],
                        api.messageType.responseSchemas()[version]));
        assertThat(reader.understands()).as("%s %s is understood", api, version).isTrue();
    }

    private byte[] request(ApiKeys api, short statedVersion, short version) {
        values.put("request_api_key", api.id);
        values.put("request_api_version", statedVersion);
        return frame(
                RequestHeaderData.SCHEMAS[api.requestHeaderVersion(version)],
                api.messageType.requestSchemas()[version]);
    }

    private byte[] frame(Schema headerSchema, Schema bodySchema) {
        var header = structOf(headerSchema);
        var body = structOf(bodySchema);
        int size = header.sizeOf() + body.sizeOf();
        var frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        header.writeTo(frame);
        body.writeTo(frame);
        return frame.array();
    }

    private Struct structOf(Schema schema) {
        var struct = new Struct(schema);
        for (var field : schema.fields()) {
            struct.set(
                    field,
                    values.containsKey(field.def.name)
                            ? values.get(field.def.name)
                            : anyValueOf(field.def.type));
        }
        return struct;
    }

    /// An array has two elements, so that a reader which misjudges the first fails at the second.
    private Object anyValueOf(Type type) {
        if (type.isArray()) {
            var element = anyValueOf(type.arrayElementType().orElseThrow());
            return new Object[] {element, element};
        }
        return switch (type) {
            case Schema schema -> structOf(schema);
            case TaggedFields tagged -> tagsOf(tagged);
            default -> anyScalarOf(type);
        };
    }

    /// Only a follower sends the tag `replica_state`.
    private Map<Integer, Object> tagsOf(TaggedFields tagged) {
        var tags = new TreeMap<Integer, Object>();
        tagged.fields()
                .forEach((tag, field) -> {
                    if (!"replica_state".equals(field.name)
                            || (int) values.get("replica_id") >= 0) {
                        tags.put(tag, anyValueOf(field.type));
                    }
                });
        return tags;
    }

    /// Read from bytes that begin with a short length, if the type has one, and go on with letters.
    private static Object anyScalarOf(Type type) {
        var name = type.toString();
        var bytes = ByteBuffer.wrap("abcdefghijklmnop".getBytes(StandardCharsets.US_ASCII));
        if (name.startsWith("COMPACT")) {
            bytes.put(0, (byte) 3);
        } else if (name.endsWith("STRING")) {
            bytes.putShort(0, (short) 2);
        } else if (name.endsWith("BYTES") || name.endsWith("RECORDS")) {
            bytes.putInt(0, 2);
        }
        return type.read(bytes);
    }
}
