package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.kernel.Usually;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.StatusReason;
import io.faultline.report.json.Json;
import io.faultline.report.json.RecordJson;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Lines that are put together from pieces are, byte for byte, what Jackson writes by itself.
class EventLinesTest {

    private static final String SPECIAL_CHARACTERS = "\"a\\b\"\n\t\0 größer </script> 💥";

    private record Nothing() implements Observation {}

    private record FirstLeftOut(@Usually(1) int occurrence, String größeInWords)
            implements Observation {}

    private record Everything(
            PartitionId partition,
            NodeId node,
            StatusReason reason,
            Duration span,
            SimTime time,
            long least,
            int most,
            double share,
            boolean isSo,
            List<FirstLeftOut> parts)
            implements Observation {}

    @Test
    void everyFieldTypeIsSerialisedAsByJackson() throws IOException {
        var everything =
                new Everything(
                        TraceBuilder.P1,
                        new NodeId(SPECIAL_CHARACTERS),
                        StatusReason.values()[0],
                        Duration.ofNanos(-1),
                        new SimTime(Long.MAX_VALUE),
                        Long.MIN_VALUE,
                        Integer.MAX_VALUE,
                        Double.NaN,
                        true,
                        List.of(new FirstLeftOut(1, ""), new FirstLeftOut(2, SPECIAL_CHARACTERS)));

        assertSameAsJackson(
                new TraceBuilder()
                        .at(0, new Nothing(), new FirstLeftOut(1, SPECIAL_CHARACTERS), everything)
                        .by(SPECIAL_CHARACTERS, 1.000_001, new FirstLeftOut(2, "P1"), everything)
                        .by("P1", 2, everything)
                        .build());
    }

    @Test
    void linesThatCrossOrExceedTheBufferAreSerialisedAsByJackson() throws IOException {
        var trace = new TraceBuilder();
        for (int i = 0; i < 3000; i++) {
            trace.at(i, new FirstLeftOut(i, "x".repeat(i % 1000 == 0 ? 70_000 : i % 37)));
        }

        assertSameAsJackson(trace.build());
    }

    private static void assertSameAsJackson(Trace trace) throws IOException {
        var lines = new ByteArrayOutputStream();
        EventLines.write(trace, lines);

        assertThat(lines.toByteArray()).isNotEmpty().isEqualTo(serializeWithJackson(trace));
    }

    private static byte[] serializeWithJackson(Trace trace) {
        var lines = new ByteArrayOutputStream();
        try (var json = Json.compact(lines)) {
            for (var entry : trace) {
                json.writeStartObject();
                json.writeNumberProperty("i", entry.index());
                json.writeNumberProperty("t", entry.time().nanos());
                json.writeStringProperty("at", entry.time().toString());
                json.writeStringProperty("actor", entry.actor());
                json.writeStringProperty("kind", RecordJson.kindName(entry.what()).getValue());
                json.writeName("what");
                RecordJson.write(json, entry.what());
                if (entry.cause() != Trace.NO_CAUSE) {
                    json.writeNumberProperty("cause", entry.cause());
                }
                json.writeEndObject();
                json.writeRaw('\n');
            }
        }
        return lines.toByteArray();
    }
}
