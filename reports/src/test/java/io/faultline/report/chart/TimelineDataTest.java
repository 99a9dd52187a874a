package io.faultline.report.chart;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.P1;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationLost;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.report.Result;
import io.faultline.report.TraceBuilder;
import io.faultline.report.TraceBuilder.Moment;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

class TimelineDataTest {

    private static final double END_MILLIS = 20_000;

    private final TraceBuilder trace = new TraceBuilder();

    @Test
    void theSameRunGivesTheSameData() {
        trace.place(3).at(1000, new PartitionDown(P1, DownCause.CRASHED));

        assertThat(TimelineData.toJson(result())).isEqualTo(TimelineData.toJson(result()));
    }

    @Test
    void pausesAreShownInTheirOwnLane() {
        trace.place(2).at(1000, new Paused()).at(4000, new Resumed(TraceBuilder.span(3000)));

        var bars = laneNamed("operations").path("bars");
        assertThat(bars.path(1).longValue()).isEqualTo(1_000_000_000L);
        assertThat(bars.path(2).longValue()).isEqualTo(3_000_000_000L);
        assertThat(bars.path(3).stringValue()).isEqualTo("paused");
    }

    /// Whatever a scenario calls its things, the element that holds the data does not end early.
    @Test
    void markupInTheDataIsEscaped() {
        trace.place(1).chain(new Moment(1000, fault("</script><!--", P0)));

        assertThat(TimelineData.toJson(result())).doesNotContain("<").contains("\\u003c/script>");
        assertThat(laneNamed("</script><!--").path("bars")).isNotEmpty();
    }

    @Test
    void anEventLinksToItsNearestListedCause() {
        trace.place(2)
                .chain(
                        new Moment(1000, fault("crash", P1)),
                        new Moment(1000, new OperationCompleted(P0, TraceBuilder.span(1))),
                        new Moment(1000, new NodeCrashed(new NodeId("n1"))));

        var log = timelineData().at("/events/log").stringValue().lines().toList();
        // index, time, sentence, actor, cause
        assertThat(log.get(0).split(" ")[4]).isEqualTo("0");
        assertThat(log.get(1).split(" ")[4]).isEqualTo("1");
    }

    /// As `explain` does: a detector hears nothing, because of the crash.
    @Test
    void aSuspicionLinksToTheCrashThatCausedIt() {
        trace.place(2)
                .at(1000, new PartitionDown(P1, DownCause.CRASHED))
                .at(2000, TraceBuilder.suspected(P0, StatusReason.HEARTBEAT_MISS))
                .at(2000, TraceBuilder.suspected(P1, StatusReason.HEARTBEAT_MISS));

        var log = timelineData().at("/events/log").stringValue().lines().toList();
        assertThat(log.get(1).split(" ")[4]).isEqualTo("0");
        assertThat(log.get(2).split(" ")[4]).isEqualTo("2");
    }

    @Test
    @Tag("extended")
    void frequentEventsBeyondTheLimitAreOmittedAndCountedButRareEventsAreKept() {
        for (int i = 0; i < 100_010; i++) {
            trace.at(
                    i / 10.0,
                    TraceBuilder.suspected(new PartitionId(i), StatusReason.HEARTBEAT_MISS));
        }
        trace.at(END_MILLIS, new NodeCrashed(new NodeId("n1")));

        var events = timelineData().get("events");
        var log = events.get("log").stringValue().lines().toList();
        assertThat(log).hasSize(100_000);
        assertThat(log.getLast()).endsWith(" 1");
        assertThat(events.get("leftOut").get(0).intValue()).isEqualTo(11);
    }

    @Test
    void manyPartitionsAreGroupedByWhatHappenedToThem() {
        trace.place(150);
        for (int rank = 10; rank < 100; rank++) {
            var id = new PartitionId(rank);
            trace.at(1000, new PartitionDown(id, DownCause.CRASHED));
            trace.at(3000 + rank, TraceBuilder.failed(id, StatusReason.HEARTBEAT_MISS));
        }

        var rows = timelineData().get("rows");
        assertThat(rows).hasSize(2);
        assertThat(rows.get(0).get("name").stringValue()).isEqualTo("60 shards");
        assertThat(rows.get(0).get("story").stringValue()).isEqualTo("unaffected");
        assertThat(rows.get(0).get("who").stringValue()).isEqualTo("P0–P9 P100–P149");
        assertThat(rows.get(1).get("story").stringValue())
                .isEqualTo(
                        "crashed, still down at the end, declared failed, still failed at the end");
        assertThat(rows.get(1).get("members")).hasSize(2 * 90);
    }

    @Test
    void theOnlyAffectedShardGetsItsOwnRow() {
        trace.place(150).at(1000, new PartitionDown(P1, DownCause.CRASHED));

        var names =
                StreamSupport.stream(timelineData().get("rows").spliterator(), false)
                        .map(row -> row.get("name").stringValue());
        assertThat(names).containsExactly("149 shards", "P1");
    }

    @Test
    void curvesShowCompletedAndFailedOperationsAndLatencyPerWindow() {
        for (int i = 0; i < 100; i++) {
            trace.at(1000 + i, new OperationCompleted(P0, TraceBuilder.span(i + 1)));
        }
        trace.at(2500, new OperationLost(P0));

        var rates = timelineData().get("rates");
        assertThat(rates.get("window").longValue()).isEqualTo(1_000_000_000);
        assertThat(toLongs(rates.get("done")).subList(0, 3)).containsExactly(0L, 100L, 0L);
        assertThat(toLongs(rates.get("failed")).subList(0, 3)).containsExactly(0L, 0L, 1L);
        assertThat(toLongs(rates.get("median")).subList(0, 2)).containsExactly(-1L, 50_000L);
        assertThat(toLongs(rates.get("tail")).get(1)).isEqualTo(99_000L);
    }

    private static List<Long> toLongs(JsonNode array) {
        var numbers = new ArrayList<Long>();
        array.forEach(number -> numbers.add(number.longValue()));
        return numbers;
    }

    private JsonNode laneNamed(String name) {
        return StreamSupport.stream(timelineData().get("lanes").spliterator(), false)
                .filter(lane -> lane.get("name").stringValue().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static FaultInjected fault(String kind, PartitionId... targets) {
        return TraceBuilder.injection(0, kind, "", List.of(targets));
    }

    private JsonNode timelineData() {
        return JsonMapper.shared().readTree(TimelineData.toJson(result()));
    }

    private Result result() {
        return trace.resultAt(END_MILLIS);
    }
}
