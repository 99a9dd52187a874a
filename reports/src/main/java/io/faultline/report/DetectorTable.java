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

    private static final String ALL = "all";
    private static final String IN_CHARGE = "in-charge";
    private static final double SECOND = 1e9;

    /// The kinds of message that failure detection sends.
    private static final Set<MessageKind> MESSAGES =
            EnumSet.of(
                    MessageKind.HEARTBEAT,
                    MessageKind.TESTIMONY,
                    MessageKind.WATCHING,
                    MessageKind.DOUBT,
                    MessageKind.MEASURE_AFRESH,
                    MessageKind.MEMBERSHIP);

    private static final String HEAD =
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
        return WholeFile.write(folder.resolve("detector.csv"), of(result));
    }

    private static String of(Result result) {
        long end = result.outcome().clock().nanos();
        var rows = new ArrayList<String>();
        rows.add(HEAD);
        rows.addAll(rows(IN_CHARGE, result.reading(), end));
        var handlers = new TreeSet<String>();
        result.trace().all(HandlerPlaced.class).forEach(placed -> handlers.add(placed.handler()));
        for (var handler : handlers) {
            rows.addAll(rows(handler, Authority.named(handler, result.trace()), end));
        }
        return String.join("\n", rows) + "\n";
    }

    private static List<String> rows(String controller, Trace trace, long end) {
        var rows = new ArrayList<String>();
        var pairs = DetectorQuality.of(trace, end);
        pairs.forEach((partition, quality) -> {
            if (quality.hasChanged()) {
                rows.add(row(controller, partition.toString(), quality, ""));
            }
        });
        boolean isCounted = controller.equals(IN_CHARGE);
        rows.add(
                row(
                        controller,
                        ALL,
                        DetectorQuality.merge(pairs.values()),
                        isCounted ? Long.toString(messages(trace)) : ""));
        return rows;
    }

    private static long messages(Trace trace) {
        return trace.all(MessageDelivered.class).filter(it -> isItsOwn(it.message())).count()
                + trace.all(MessageDropped.class).filter(it -> isItsOwn(it.message())).count();
    }

    private static boolean isItsOwn(MessageKind kind) {
        return MESSAGES.contains(kind);
    }

    private static String row(
            String controller, String partition, DetectorQuality quality, String messages) {
        var detection = quality.detection();
        double up = quality.up();
        int begun = quality.begun();
        var rate = quality.rate();
        return String.join(
                ",",
                controller,
                partition,
                seconds(up),
                Long.toString(detection.count() + detection.cut()),
                Long.toString(detection.cut()),
                seconds(detection.mean()),
                seconds(detection.percentile(50)),
                seconds(detection.percentile(99)),
                Integer.toString(begun),
                rate.isEmpty() ? "" : number(rate.aDay()),
                rate.isEmpty() ? "" : number(rate.mostADay()),
                begun == 0 ? "" : seconds(up / begun),
                seconds(quality.mistakes().mean()),
                up == 0 ? "" : String.format(Locale.ROOT, "%.6f", quality.accuracy()),
                messages);
    }

    private static String seconds(OptionalDouble nanos) {
        return nanos.isEmpty() ? "" : seconds(nanos.getAsDouble());
    }

    private static String seconds(OptionalLong nanos) {
        return nanos.isEmpty() ? "" : seconds((double) nanos.getAsLong());
    }

    private static String seconds(double nanos) {
        return number(nanos / SECOND);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.3f", value);
    }
}
