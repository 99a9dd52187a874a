package io.faultline.scenario.campaign;

import io.faultline.report.HistogramLogs;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Samples;

import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/// Writes `latencies.hlog`, an HdrHistogram log with one histogram per latency metric, merged over
/// all seeds of a search or sweep. Each is tagged with its metric: `detection.latency`, or in a
/// sweep `detection.latency{cell:3}`.
///
/// @param faultlineVersion the Faultline version
/// @param samplesByTag the distributions
public record LatencyLog(String faultlineVersion, SequencedMap<String, Samples> samplesByTag) {

    public static final String NAME = "latencies.hlog";

    private static final double NANOS_PER_MILLI = 1e6;

    /// Creates the log of a search.
    public static LatencyLog of(String version, SequencedMap<String, Measurement> measurements) {
        return ofCells(version, new LinkedHashMap<>(Map.of("", measurements)));
    }

    /// Creates the log of a sweep.
    ///
    /// @param byCell the measurements of each cell, by its tag
    public static LatencyLog ofCells(
            String version, SequencedMap<String, SequencedMap<String, Measurement>> byCell) {
        var byTag = new LinkedHashMap<String, Samples>();
        byCell.forEach((cell, measurements) -> addLatencies(measurements, cell, byTag));
        return new LatencyLog(version, byTag);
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
                    samplesByTag.forEach((tag, samples) -> {
                        var histogram = samples.histogram();
                        histogram.setTag(tag);
                        writer.outputIntervalHistogram(0, 0, histogram, NANOS_PER_MILLI);
                    });
                });
    }
}
