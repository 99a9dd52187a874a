package io.faultline.scenario.campaign;

import io.faultline.report.HistogramLogs;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Samples;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Writes `latencies.hlog`, an HdrHistogram log with one histogram per latency metric, merged over
/// all seeds of a search or sweep. Each is tagged with its metric: `detection.latency`, or in a
/// sweep `detection.latency{cell:3}`.
///
/// @param faultlineVersion the Faultline version
/// @param samplesByTag the distributions
/// @param comments lines for the reader, such as which distributions are samples
public record LatencyLog(
        String faultlineVersion,
        SequencedMap<String, Samples> samplesByTag,
        List<String> comments) {

    public static final String NAME = "latencies.hlog";

    private static final double NANOS_PER_MILLI = 1e6;

    /// Creates the log of a search.
    ///
    /// @param partial for each metric that covers only some of the runs, how many
    public static LatencyLog of(
            String version,
            SequencedMap<String, Measurement> measurements,
            SequencedMap<String, Long> partial,
            long allRuns) {
        var byTag = new LinkedHashMap<String, Samples>();
        addLatencies(measurements, "", byTag);
        var comments = new ArrayList<String>();
        partial.forEach((name, runs) -> {
            var tag = tag(name, "");
            if (byTag.containsKey(tag)) {
                comments.add("[%s covers %s of %s runs]".formatted(tag, runs, allRuns));
            }
        });
        return new LatencyLog(version, byTag, comments);
    }

    /// Creates the log of a sweep.
    ///
    /// @param byCell the measurements of each cell, by its tag
    public static LatencyLog ofCells(
            String version, SequencedMap<String, SequencedMap<String, Measurement>> byCell) {
        var byTag = new LinkedHashMap<String, Samples>();
        byCell.forEach((cell, measurements) -> addLatencies(measurements, cell, byTag));
        return new LatencyLog(version, byTag, List.of());
    }

    private static void addLatencies(
            SequencedMap<String, Measurement> measurements,
            String cell,
            SequencedMap<String, Samples> byTag) {
        measurements.forEach((name, measurement) -> {
            if (measurement instanceof Samples samples && !samples.isEmpty()) {
                byTag.put(tag(name, cell), samples);
            }
        });
    }

    private static String tag(String name, String cell) {
        var whole =
                cell.isEmpty()
                        ? name
                        : name.endsWith("}")
                                ? name.substring(0, name.length() - 1) + ";" + cell + "}"
                                : name + "{" + cell + "}";
        return HistogramLogs.tag(whole);
    }

    public void write(OutputStream out) throws IOException {
        HistogramLogs.print(
                out,
                print -> {
                    var writer = HistogramLogs.begin(print, faultlineVersion);
                    comments.forEach(writer::outputComment);
                    samplesByTag.forEach((tag, samples) -> {
                        var histogram = samples.histogram();
                        histogram.setTag(tag);
                        writer.outputIntervalHistogram(0, 0, histogram, NANOS_PER_MILLI);
                    });
                });
    }
}
