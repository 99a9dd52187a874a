package io.faultline.report;

import io.faultline.kernel.Trace;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.HandlerPlaced;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.MessageDropped;
import io.faultline.report.course.Authority;
import io.faultline.report.metric.DetectorQuality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/// Writes `detector.csv`, the failure detector's quality of service (detection time, false
/// positives, accuracy) for each controller: one row per shard that had a fault or was suspected,
/// and one for all shards together.
///
/// Unknown values are empty cells. Times are in seconds.
public record DetectorTable() implements Report {

    private static final String ALL_SHARDS_LABEL = "all";
    private static final String ACTIVE_CONTROLLER_LABEL = "in-charge";
    private static final double NANOS_PER_SECOND = 1e9;

    /// The kinds of message that failure detection sends.
    private static final Set<MessageKind> DETECTOR_MESSAGE_KINDS =
            EnumSet.of(
                    MessageKind.HEARTBEAT,
                    MessageKind.TESTIMONY,
                    MessageKind.WATCHING,
                    MessageKind.DOUBT,
                    MessageKind.MEASURE_AFRESH,
                    MessageKind.MEMBERSHIP);

    private static final String CSV_HEADER =
            String.join(
                    ",",
                    "controller",
                    "partition",
                    "up",
                    "faults",
                    "undetected",
                    "detection_mean",
                    "detection_p50",
                    "detection_p99",
                    "mistakes",
                    "mistakes_a_day",
                    "at_most_a_day",
                    "mistake_recurrence",
                    "mistake_duration",
                    "accuracy",
                    "messages");

    @Override
    public Path write(Result result, Path folder) throws IOException {
        return WholeFile.write(folder.resolve("detector.csv"), toCsv(result));
    }

    private static String toCsv(Result result) {
        long end = result.outcome().clock().nanos();
        var rows = new ArrayList<String>();
        rows.add(CSV_HEADER);
        rows.addAll(formatRows(ACTIVE_CONTROLLER_LABEL, result.reading(), end));
        var handlers = new TreeSet<String>();
        result.trace().all(HandlerPlaced.class).forEach(placed -> handlers.add(placed.handler()));
        for (var handler : handlers) {
            rows.addAll(formatRows(handler, Authority.named(handler, result.trace()), end));
        }
        return String.join("\n", rows) + "\n";
    }

    private static List<String> formatRows(String controller, Trace trace, long end) {
        var rows = new ArrayList<String>();
        var pairs = DetectorQuality.of(trace, end);
        pairs.forEach((partition, quality) -> {
            if (quality.hasFaultOrSuspicion()) {
                rows.add(formatRow(controller, partition.toString(), quality, ""));
            }
        });
        boolean isCounted = controller.equals(ACTIVE_CONTROLLER_LABEL);
        rows.add(
                formatRow(
                        controller,
                        ALL_SHARDS_LABEL,
                        DetectorQuality.merge(pairs.values()),
                        isCounted ? Long.toString(messageCount(trace)) : ""));
        return rows;
    }

    private static long messageCount(Trace trace) {
        return trace.all(MessageDelivered.class)
                        .filter(it -> DETECTOR_MESSAGE_KINDS.contains(it.message()))
                        .count()
                + trace.all(MessageDropped.class)
                        .filter(it -> DETECTOR_MESSAGE_KINDS.contains(it.message()))
                        .count();
    }

    private static String formatRow(
            String controller, String partition, DetectorQuality quality, String messages) {
        var detection = quality.detectionTimes();
        double up = quality.uptimeNanos();
        int begun = quality.falseSuspicionCount();
        var rate = quality.mistakeRate();
        return String.join(
                ",",
                controller,
                partition,
                formatSeconds(up),
                Long.toString(detection.completeCount() + detection.cut()),
                Long.toString(detection.cut()),
                formatSeconds(detection.mean()),
                formatSeconds(detection.kaplanMeierPercentile(50)),
                formatSeconds(detection.kaplanMeierPercentile(99)),
                Integer.toString(begun),
                rate.isEmpty() ? "" : formatNumber(rate.perDay()),
                rate.isEmpty() ? "" : formatNumber(rate.upperBoundPerDay()),
                begun == 0 ? "" : formatSeconds(up / begun),
                formatSeconds(quality.mistakeDurations().mean()),
                up == 0 ? "" : String.format(Locale.ROOT, "%.6f", quality.queryAccuracy()),
                messages);
    }

    private static String formatSeconds(OptionalDouble nanos) {
        return nanos.isEmpty() ? "" : formatSeconds(nanos.getAsDouble());
    }

    private static String formatSeconds(OptionalLong nanos) {
        return nanos.isEmpty() ? "" : formatSeconds((double) nanos.getAsLong());
    }

    private static String formatSeconds(double nanos) {
        return formatNumber(nanos / NANOS_PER_SECOND);
    }

    private static String formatNumber(double value) {
        return String.format(Locale.ROOT, "%.3f", value);
    }
}
