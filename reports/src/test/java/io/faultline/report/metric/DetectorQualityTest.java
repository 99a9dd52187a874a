package io.faultline.report.metric;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.healed;
import static io.faultline.report.TraceBuilder.suspected;
import static io.faultline.report.TraceBuilder.trusted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.report.DetectorTable;
import io.faultline.report.ThreeRegions;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What is known of a detector, where spans were cut short as well.
class DetectorQualityTest {

    private static final long SECOND = 1_000_000_000;
    private static final StatusReason MISS = StatusReason.HEARTBEAT_MISS;

    @TempDir private Path folder;

    private static DetectorQuality measureQuality(TraceBuilder trace, int end) {
        return DetectorQuality.of(trace.build(), end * SECOND).get(P0);
    }

    @Test
    void detectionTimeEndsAtTheSuspicionThatIsNotWithdrawn() {
        var trace =
                new TraceBuilder()
                        .place(1)
                        .at(5000, new PartitionDown(P0, DownCause.CRASHED))
                        .at(7000, suspected(P0, MISS))
                        .at(7500, trusted(P0))
                        .at(9000, suspected(P0, MISS))
                        .at(12_000, new PartitionUp(P0));
        var quality = measureQuality(trace, 20);
        assertThat(quality.detectionTimes().mean()).hasValue(4.0 * SECOND);
        assertThat(quality.detectionTimes().cut()).isZero();
        assertThat(quality.falseSuspicionCount()).isZero();
    }

    /// It was up again after 2 s, so detection takes longer than that; how much is not known.
    @Test
    void anUndetectedOutageCountsAsACensoredSample() {
        var trace =
                new TraceBuilder()
                        .place(1)
                        .at(1000, new PartitionDown(P0, DownCause.CRASHED))
                        .at(3000, new PartitionUp(P0))
                        .at(10_000, new PartitionDown(P0, DownCause.CRASHED))
                        .at(14_000, suspected(P0, MISS));
        var detection = measureQuality(trace, 20).detectionTimes();
        assertThat(detection.cut()).isOne();
        assertThat(detection.kaplanMeierPercentile(50)).hasValue(4 * SECOND);
        assertThat(detection.mean()).hasValue(6.0 * SECOND);
    }

    @Test
    void aFalseSuspicionStillOpenAtTheEndCountsUntilTheEndOfTheRun() {
        var trace =
                new TraceBuilder()
                        .place(1)
                        .at(2000, suspected(P0, MISS))
                        .at(3000, trusted(P0))
                        .at(9000, suspected(P0, MISS));
        var quality = measureQuality(trace, 10);
        assertThat(quality.falseSuspicionCount()).isEqualTo(2);
        assertThat(quality.queryAccuracy()).isEqualTo(0.8);
        assertThat(quality.mistakeDurations().mean()).hasValue(2.0 * SECOND);
    }

    /// Three in the time that was looked at is the most that is likely, or 2.9957 exactly.
    @Test
    void theMistakeRateHasAnUpperBoundEvenIfNoMistakeWasObserved() {
        var quality = measureQuality(new TraceBuilder().place(1), 100);
        assertThat(quality.falseSuspicionCount()).isZero();
        assertThat(quality.mistakeRate().perDay()).isZero();
        assertThat(quality.mistakeRate().upperBoundPerDay()).isCloseTo(2.9957 * 864, within(0.1));
        assertThat(quality.queryAccuracy()).isOne();
    }

    @Test
    void detectionTimeIsMeasuredAgainAfterAnIneffectiveRecovery() {
        var trace =
                new TraceBuilder()
                        .place(1)
                        .at(1000, new PartitionDown(P0, DownCause.CRASHED))
                        .at(2000, suspected(P0, MISS))
                        .at(5000, healed(P0, StatusReason.RECOVERED))
                        .at(8000, suspected(P0, MISS));
        var detection = measureQuality(trace, 20).detectionTimes();
        assertThat(detection.completeCount()).isEqualTo(2);
        assertThat(detection.kaplanMeierPercentile(50)).hasValue(SECOND);
        assertThat(detection.kaplanMeierPercentile(99)).hasValue(3 * SECOND);
    }

    @Test
    void censoredDurationsRaiseLaterPercentilesOrLeaveThemUnknown() {
        var spells = new CensoredDurations();
        spells.addComplete(1);
        spells.cut(2);
        spells.addComplete(3);
        spells.cut(4);
        assertThat(spells.kaplanMeierPercentile(25)).hasValue(1);
        assertThat(spells.kaplanMeierPercentile(50)).hasValue(3);
        assertThat(spells.kaplanMeierPercentile(99)).isEmpty();
    }

    @Test
    void theMergedAccuracyOfAllShardsEqualsTheQueryAccuracyMetric() {
        var result = ThreeRegions.result();
        long end = result.trace().get(result.trace().size() - 1).time().nanos();
        var all = DetectorQuality.merge(DetectorQuality.of(result.reading(), end).values());
        assertThat(all.queryAccuracy())
                .isCloseTo(
                        ((Ratio) Metrics.QUERY_ACCURACY.of(result.reading())).share(),
                        within(1e-6));
        assertThat(all.falseSuspicionCount()).isPositive();
    }

    @Test
    void theTableHasARowPerControllerAndAffectedShardAndATotalRow() throws IOException {
        var lines = Files.readAllLines(new DetectorTable().write(ThreeRegions.result(), folder));
        assertThat(lines).hasSize(11);
        assertThat(lines.getFirst()).startsWith("controller,partition,up,faults,undetected");
        assertThat(lines.get(1)).startsWith("in-charge,P1,54.430,1,0,2.000,");
        assertThat(lines).noneMatch(line -> line.startsWith("in-charge,P0,"));
        assertThat(lines.getLast()).startsWith("in-charge,all,");
        assertThat(List.copyOf(lines)).allMatch(line -> line.split(",", -1).length == 15);
    }
}
