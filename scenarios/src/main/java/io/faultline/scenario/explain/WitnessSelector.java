package io.faultline.scenario.explain;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Course;
import io.faultline.report.metric.Frame;
import io.faultline.report.metric.Measuring;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Part;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Tag;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Threshold;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.Own;

import java.util.HashMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/// Chooses the trace entry to explain when a failed check does not point at one itself. For a
/// cumulative threshold, it bisects the trace for the entry that crossed the bound. Otherwise it
/// takes the last failure or outage.
final class WitnessSelector {

    private WitnessSelector() {}

    /// The observation that took a metric beyond its threshold, or else the last damage.
    static OptionalInt selectWitness(Judgement judgement, Scenario scenario, Trace trace) {
        var frame = new Frame(scenario.phases().parts(), scenario.topology()::location);
        return findThreshold(judgement, scenario)
                .filter(WitnessSelector::isCumulative)
                .flatMap(threshold -> firstEntryBeyondBound(threshold, frame, trace))
                .map(entry -> OptionalInt.of(failureDeclaration(entry, trace).index()))
                .orElseGet(() -> indexOfLastFailureOrOutage(trace));
    }

    private static Optional<Threshold> findThreshold(Judgement judgement, Scenario scenario) {
        return scenario.thresholds().entrySet().stream()
                .filter(metric -> !Own.isMeant(metric.getKey()))
                .flatMap(metric ->
                        metric.getValue().stream()
                                .map(it -> Threshold.parse(metric.getKey(), it.threshold())))
                .filter(threshold ->
                        CheckKind.THRESHOLD
                                .idWithKey(threshold.toString())
                                .equals(judgement.check()))
                .findFirst();
    }

    /// Whether the threshold is an upper bound on a per-shard count or a per-fault latency.
    private static boolean isCumulative(Threshold threshold) {
        var metric = threshold.part().metric();
        boolean isUpper = !threshold.comparison().holds(Double.MAX_VALUE, threshold.bound());
        return isUpper
                && (metric.family() == Metric.Family.COUNT && metric.tags().contains(Tag.PARTITION)
                        || metric.isLatency() && metric.tags().contains(Tag.FAULT));
    }

    /// The first entry with which a count, or one sample of a latency, is beyond the bound.
    private static Optional<Trace.Entry> firstEntryBeyondBound(
            Threshold threshold, Frame frame, Trace trace) {
        var statistic =
                switch (threshold.statistic()) {
                    case Statistic.Plain plain
                            when plain == Statistic.Plain.VALUE
                                    || plain == Statistic.Plain.COUNT
                                    || plain == Statistic.Plain.TOTAL ->
                            plain;
                    default -> Statistic.Plain.MAX;
                };
        IntPredicate isBeyond =
                end -> {
                    double value =
                            measureTracePrefix(threshold.part(), statistic, frame, trace, end);
                    return value >= threshold.bound()
                            && !threshold.comparison().holds(value, threshold.bound());
                };
        int within = 0;
        int beyond = trace.size();
        if (isBeyond.test(within) || !isBeyond.test(beyond)) {
            return Optional.empty();
        }
        while (beyond - within > 1) {
            int middle = (within + beyond) >>> 1;
            if (isBeyond.test(middle)) {
                beyond = middle;
            } else {
                within = middle;
            }
        }
        return Optional.of(trace.get(within));
    }

    /// Measures the entries before `end`.
    private static double measureTracePrefix(
            Part part, Statistic statistic, Frame frame, Trace trace, int end) {
        var course = new Course(trace);
        var measuring = new Measuring(course);
        measuring.add(part, frame);
        course.readUntil(end);
        return measuring.found(part).value(statistic).orElse(0);
    }

    /// For a shard's recovery, the preceding declaration of failure; otherwise the entry itself.
    private static Trace.Entry failureDeclaration(Trace.Entry entry, Trace trace) {
        var partition =
                switch (entry.what()) {
                    case PartitionUp up -> up.partition();
                    case StatusChanged change when change.from() == PartitionStatus.FAILED ->
                            change.partition();
                    default -> null;
                };
        var declared = entry;
        for (var at : trace.only(StatusChanged.class)) {
            if (at.index() < entry.index()
                    && at.what() instanceof StatusChanged change
                    && change.to() == PartitionStatus.FAILED
                    && change.partition().equals(partition)) {
                declared = at;
            }
        }
        return declared;
    }

    /// The last failure, escalation or outage without an end. An outage that passed counts only if
    /// the run has nothing else.
    private static OptionalInt indexOfLastFailureOrOutage(Trace trace) {
        var down = new HashMap<PartitionId, Integer>();
        int lasting = -1;
        int passing = -1;
        for (var entry :
                trace.only(
                        Escalated.class,
                        StatusChanged.class,
                        PartitionDown.class,
                        PartitionUp.class)) {
            switch (entry.what()) {
                case PartitionDown it -> {
                    down.put(it.partition(), entry.index());
                    passing = entry.index();
                }
                case PartitionUp it -> down.remove(it.partition());
                case StatusChanged it when it.to() != PartitionStatus.FAILED -> {}
                default -> lasting = entry.index();
            }
        }
        int last = down.values().stream().reduce(lasting, Math::max);
        int chosen = last < 0 ? passing : last;
        return chosen < 0 ? OptionalInt.empty() : OptionalInt.of(chosen);
    }
}
