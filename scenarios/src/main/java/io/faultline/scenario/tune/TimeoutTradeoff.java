package io.faultline.scenario.tune;

import io.faultline.model.detector.HeartbeatDetector;
import io.faultline.model.detector.Probe;
import io.faultline.report.chart.RateCurve;
import io.faultline.report.chart.SettingCurve;
import io.faultline.report.chart.SilenceHistogram;
import io.faultline.report.chart.ValueUnit;
import io.faultline.report.html.Html;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Samples;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.sweep.ScalableValue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The figures of `tune` that choose a failure timeout: the silences of live nodes with the timeout
/// marked, and needless failovers per day beside the detection time for each value.
///
/// @param candidates the measured values of the one setting, in order
record TimeoutTradeoff(TuningReport report, Tuner tuner, List<TuningCandidate> candidates) {

    private static final ComparedMetric DETECTION = new ComparedMetric("detection.latency max");
    static final ComparedMetric NEEDLESS_FAILOVERS =
            new ComparedMetric(Metrics.NEEDLESS_FAILOVERS.key());

    /// The needless failovers of shards that are up, and of those that are not.
    static final List<ComparedMetric> MISTAKES =
            List.of(
                    new ComparedMetric("false.failures"),
                    new ComparedMetric("unnecessary.failures"));

    /// What the candidates must retain of their runs.
    static final List<ComparedMetric> METRICS =
            Stream.concat(Stream.of(DETECTION, NEEDLESS_FAILOVERS), MISTAKES.stream()).toList();

    /// Present if one setting of a model or of entities with beliefs is tuned, and it changes how
    /// long detection takes.
    static Optional<TimeoutTradeoff> of(TuningReport report, Tuner tuner) {
        var candidates = report.measuredCandidates();
        if (!tuner.plan().comparesEveryValue()) {
            return Optional.empty();
        }
        if (tuner.plan().budget().isPresent()) {
            return Optional.of(new TimeoutTradeoff(report, tuner, candidates));
        }
        if (tuner.current().scenario().entities().isPresent()) {
            long latencies =
                    candidates.stream()
                            .map(it -> tuner.allRuns(it).value(DETECTION))
                            .distinct()
                            .count();
            boolean hasFailovers =
                    candidates.stream()
                            .anyMatch(it ->
                                    tuner.allRuns(it).value(NEEDLESS_FAILOVERS).orElse(0) > 0);
            return latencies > 1 || hasFailovers
                    ? Optional.of(new TimeoutTradeoff(report, tuner, candidates))
                    : Optional.empty();
        }
        long timeouts =
                candidates.stream()
                        .flatMap(it -> it.scenario().protocol().detector().stream())
                        .map(detector -> detector.detection())
                        .distinct()
                        .count();
        return timeouts > 1
                ? Optional.of(new TimeoutTradeoff(report, tuner, candidates))
                : Optional.empty();
    }

    /// The silence after which a shard is declared failed, if the detector has a fixed one.
    private static Optional<Long> timeout(TuningCandidate candidate) {
        return candidate
                .scenario()
                .protocol()
                .detector()
                .filter(it -> it instanceof HeartbeatDetector && !(it instanceof Probe))
                .map(it -> ((HeartbeatDetector) it).tolerance())
                .filter(tolerance -> !tolerance.isLearning())
                .map(tolerance -> tolerance.failure());
    }

    private TuningCandidate shown() {
        return tuner.choice().chosen().orElse(tuner.current());
    }

    /// The silences under the best settings, and the fixed timeouts to compare them with.
    record Histogram(Samples silences, SequencedMap<String, Long> timeouts) {
        static final Histogram NONE = new Histogram(Samples.of(), new LinkedHashMap<>());
    }

    /// Reruns the best settings. A model has no histogram unless its detector has a fixed timeout.
    Histogram measureSilences(LocalEngine engine) {
        long seeds = tuner.plan().cells().seeds().count() + tuner.plan().confirming().count();
        var best = shown().scenario();
        boolean ofEntities = best.entities().isPresent();
        var timeouts = new LinkedHashMap<String, Long>();
        Function<TuningCandidate, Optional<Long>> timeout =
                ofEntities
                        ? it -> Silences.timeoutOfEntities(it.scenario(), engine)
                        : TimeoutTradeoff::timeout;
        timeout.apply(tuner.current()).ifPresent(it -> timeouts.put("current", it));
        if (!shown().equals(tuner.current())) {
            timeout.apply(shown()).ifPresent(it -> timeouts.put("best", it));
        }
        if (ofEntities) {
            return new Histogram(Silences.ofEntities(best, seeds, engine), timeouts);
        }
        return timeout(shown()).isPresent()
                ? new Histogram(Silences.measure(best, seeds, engine), timeouts)
                : Histogram.NONE;
    }

    private TimeoutGoal.Rate unit() {
        return tuner.plan()
                .budget()
                .orElse(new TimeoutGoal.Rate(Metrics.NEEDLESS_FAILOVERS, RateBudget.DAILY));
    }

    Estimate rateOf(TuningCandidate candidate) {
        return tuner.allRuns(candidate).rate(unit().metric());
    }

    /// The headings of the columns that it adds to the table of candidates.
    List<String> columns() {
        var columns =
                new ArrayList<>(List.of(unit().unit().replace(" per ", "/"), "95 % interval"));
        if (!tuner.plan().comparedMetrics().contains(DETECTION)) {
            columns.add("detection");
        }
        return columns;
    }

    List<String> cells(TuningCandidate candidate) {
        var rate = rateOf(candidate);
        var cells =
                List.of(
                        unit().format(rate.value()),
                        rate.formatInterval(unit()::format),
                        TuningReport.written(DETECTION, detection(candidate)));
        return cells.subList(0, columns().size());
    }

    /// Without a crash in the scenario, that of a paused node.
    private OptionalDouble detection(TuningCandidate candidate) {
        var measured = tuner.allRuns(candidate).value(DETECTION);
        boolean isAsked = tuner.plan().comparedMetrics().contains(DETECTION);
        return isAsked && measured.isPresent()
                ? measured
                : candidate.forecast(unit().metric()).detection().stream()
                        .asDoubleStream()
                        .findFirst();
    }

    void write(Histogram histogram, Html html) {
        html.section("Choosing the timeout");
        html.appendRaw("<div id=\"timeout\">\n");
        if (!histogram.silences.isEmpty()) {
            new SilenceHistogram(histogram.silences, histogram.timeouts).write(html);
        }
        html.appendRaw("<div class=\"grid pair\">\n");
        writeRates(html);
        writeDetection(html);
        html.appendRaw("</div></div>\n");
    }

    private void writeRates(Html html) {
        var unit = unit().budget();
        var points = new ArrayList<RateCurve.Point>();
        for (var candidate : candidates) {
            var rate = rateOf(candidate);
            points.add(
                    new RateCurve.Point(
                            candidate.cell().values().firstEntry().getValue(),
                            unit.inPeriod(rate.low()),
                            unit.inPeriod(rate.value()),
                            unit.inPeriod(rate.high()),
                            report.chartRole(candidate)));
        }
        var title = Html.capitalise(unit().unit());
        var curve =
                new RateCurve(
                        title,
                        ScalableValue.axis(
                                tuner.current().cell().values().firstEntry().getKey(),
                                points.stream().map(RateCurve.Point::label).toList()),
                        points,
                        tuner.plan().budget().stream()
                                .mapToDouble(it -> it.budget().count())
                                .findFirst());
        SettingCurves.writeFigure(title, "With their 95 % intervals.", curve.toSvg(), html);
    }

    private void writeDetection(Html html) {
        var setting = tuner.current().cell().values().firstEntry().getKey();
        var points = new ArrayList<SettingCurve.Point>();
        for (var candidate : candidates) {
            detection(candidate)
                    .ifPresent(value ->
                            points.add(
                                    new SettingCurve.Point(
                                            candidate.cell().values().get(setting),
                                            value,
                                            report.chartRole(candidate))));
        }
        if (!points.isEmpty()) {
            SettingCurves.writeFigure(
                    new SettingCurve(
                            "Detection time",
                            ValueUnit.TIME,
                            ScalableValue.axis(
                                    setting,
                                    points.stream().map(SettingCurve.Point::label).toList()),
                            points,
                            OptionalDouble.empty()),
                    "The longest time from a failure until its failover, for each value of %s."
                            .formatted(setting),
                    html);
        }
    }
}
