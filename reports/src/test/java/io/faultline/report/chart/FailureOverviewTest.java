package io.faultline.report.chart;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.failed;
import static io.faultline.report.TraceBuilder.healed;
import static io.faultline.report.TraceBuilder.suspected;
import static io.faultline.report.TraceBuilder.trusted;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.RecordCopier;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.model.quorum.Census;
import io.faultline.model.quorum.StrictMajority;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.TraceBuilder;
import io.faultline.report.chart.UnitCounts.Column;
import io.faultline.report.text.Quantity;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

class FailureOverviewTest {

    /// Columns of 100 ms.
    private static final double END = 40_000;

    private final TraceBuilder trace = new TraceBuilder();

    @Test
    void theCountsFollowTheTrace() {
        trace.place(5)
                .at(1000, new PartitionDown(P0, DownCause.CRASHED))
                .at(2000, suspected(P0, StatusReason.HEARTBEAT_MISS))
                .at(
                        3000,
                        failed(P0, StatusReason.CONFIRMED),
                        suspected(P1, StatusReason.HEARTBEAT_MISS))
                .at(4000, new PhaseEntered(P0, RecoveryPhase.DETECTING, 1))
                .at(5000, new AttemptFinished(P0, 1, false, false), trusted(P1))
                .at(6000, new PhaseEntered(P0, RecoveryPhase.DETECTING, 2), new PartitionUp(P0))
                .at(7000, healed(P0, StatusReason.OPERATOR));
        var columns = overview(trace).units().columns();

        assertThat(IntStream.range(0, 8).mapToObj(second -> columns.get(10 * second)))
                .containsExactly(
                        Column.NONE,
                        new Column(0, 0, 0, 1),
                        new Column(1, 0, 0, 1),
                        new Column(1, 0, 1, 1),
                        new Column(1, 1, 0, 1),
                        new Column(0, 0, 1, 1),
                        new Column(0, 1, 0, 0),
                        Column.NONE);
    }

    @Test
    void aDipOfOneShardForAMicrosecondIsDrawn() {
        trace.place(2000)
                .at(1050, suspected(P0, StatusReason.HEARTBEAT_MISS))
                .at(1050.001, trusted(P0));

        assertThat(overview(trace).units().columns().subList(9, 12))
                .containsExactly(Column.NONE, new Column(1, 0, 0, 0), Column.NONE);
        var drawing = draw(trace);
        assertThat(drawing.svg()).contains("f-suspected");
        assertThat(drawing.lookFor()).contains("The axis starts at " + Quantity.count(1998));
    }

    @Test
    void shardsThatAreSuspectedInTurnAreNotAddedUp() {
        trace.place(3)
                .at(1010, suspected(P0, StatusReason.HEARTBEAT_MISS))
                .at(1020, suspected(P1, StatusReason.HEARTBEAT_MISS), trusted(P0))
                .at(1030, trusted(P1));

        assertThat(overview(trace).units().peak()).isOne();
    }

    @Test
    void theSizeDoesNotGrowWithTheNumberOfShards() {
        var some = draw(cascade(1000));
        var many = draw(cascade(10_000));

        assertThat(many.svg().length()).isLessThan(some.svg().length() * 11 / 10);
        assertThat(many.svg().split("(?=<svg[^>]* class=\"figure)"))
                .as("the wide and the narrow drawing")
                .hasSize(2)
                .allSatisfy(it -> assertThat(it.length()).isLessThan(60_000));
        assertThat(many.csv().lines()).hasSameSizeAs(some.csv().lines().toList());
    }

    private static TraceBuilder cascade(int shards) {
        var trace = new TraceBuilder().place(shards);
        for (int rank = 0; rank < shards; rank++) {
            var shard = new PartitionId(rank);
            double at = 0.9 * END * rank / shards;
            trace.at(at, suspected(shard, StatusReason.HEARTBEAT_MISS));
            trace.at(at + 1000, failed(shard, StatusReason.CONFIRMED));
        }
        return trace;
    }

    @Test
    void theQuorumShrinksOnlyIfItIsComputedFromTheView() {
        var result = cascade(5).resultAt(END);
        for (var denominator : Census.Denominator.values()) {
            var rule =
                    new QuorumRule(
                            new StrictMajority(),
                            new Census(Census.Suspected.INACTIVE, denominator));
            var overview =
                    RecordCopier.in(Overview.of(result).orElseThrow(), "rule", Optional.of(rule));

            assertThat(overview.units().columns().stream().map(overview::needed).distinct())
                    .isEqualTo(
                            denominator == Census.Denominator.VIEW ? List.of(3, 2, 1) : List.of(3));
        }
    }

    @Test
    void aLostQuorumIsMarked() {

        assertThat(draw(cascade(5)).svg()).doesNotContain("quorum lost");

        var drawing = draw(cascade(5).at(14_400, new QuorumLost(2, 5)));
        assertThat(drawing.svg()).contains("quorum lost, 14.400s to 40.000s");
        assertThat(drawing.lookFor()).contains("first considered lost at 14.400s");
    }

    @Test
    void theSuccessRateKeepsAShortDipAndIsBlankWithoutRequests() {
        var outcomes = new ClientOutcomes(new int[] {8, 2, 0, 8}, new int[] {0, 6, 0, 0});

        assertThat(Arrays.toString(outcomes.successRates())).isEqualTo("[1.0, 0.25, NaN, 1.0]");
    }

    @Test
    void rareRequestsAreCountedOverSeveralColumns() {
        var outcomes = new ClientOutcomes(new int[] {3, 0, 4, 0}, new int[] {0, 1, 0, 0});

        assertThat(outcomes.successRates()).containsExactly(0.75, 0.75, 1, 1);
    }

    @Test
    void aRunInWhichNothingFailedHasNoOverview() {
        assertThat(draw(trace.place(3)).isEmpty()).isTrue();
    }

    private static Figure.Drawing draw(TraceBuilder trace) {
        return new FailureOverview().draw(trace.resultAt(END));
    }

    private static Overview overview(TraceBuilder trace) {
        return Overview.of(trace.resultAt(END)).orElseThrow();
    }
}
