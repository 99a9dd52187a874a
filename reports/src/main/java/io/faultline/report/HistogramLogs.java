package io.faultline.report;

import io.faultline.report.metric.PercentileTable;
import io.faultline.report.metric.Samples;

import org.HdrHistogram.HistogramLogWriter;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// `hist/<metric>.hlog` and `hist/<metric>.hgrm`, for every latency that has samples: its
/// distribution in the two standard formats of HdrHistogram, as a log of one interval that spans
/// the run, and as a table of percentiles in milliseconds, which the usual plotters read.
///
/// Parts of a latency that a threshold asks for are further lines of its log, with their tags,
/// which every tool of HdrHistogram keeps apart.
///
/// Logs start at time 0. Values in them are nanoseconds with three significant digits.
public record HistogramLogs() implements Report {

    private static final double NANOS_PER_MILLI = 1e6;
    private static final SequencedMap<String, Samples> NO_PARTS = new LinkedHashMap<>();

    @Override
    public Path write(Result result, Path folder) throws IOException {
        var hist = Files.createDirectories(folder.resolve("hist"));
        var names = new PortableFileNames();
        var percentiles = new PercentileTable();
        for (var latency : result.latencies().entrySet()) {
            if (!latency.getValue().isEmpty()) {
                var parts = result.parts().getOrDefault(latency.getKey(), NO_PARTS);
                var name = names.fileNameFor(latency.getKey());
                log(result, latency.getValue(), parts, hist.resolve(name + ".hlog"));
                WholeFile.write(
                        hist.resolve(name + ".hgrm"), percentiles.formatTable(latency.getValue()));
            }
        }
        return hist;
    }

    private static void log(
            Result result, Samples samples, SequencedMap<String, Samples> parts, Path file)
            throws IOException {
        double end = result.outcome().clock().nanos() / 1e9;
        print(
                file,
                out -> {
                    var writer = begin(out, result.version());
                    writer.outputIntervalHistogram(0, end, samples.histogram(), NANOS_PER_MILLI);
                    for (var part : parts.entrySet()) {
                        var histogram = part.getValue().histogram();
                        histogram.setTag(tag(part.getKey()));
                        writer.outputIntervalHistogram(0, end, histogram, NANOS_PER_MILLI);
                    }
                });
    }

    /// Begins a log that starts at time 0.
    ///
    /// @param version that of this program
    public static HistogramLogWriter begin(PrintStream out, String version) {
        var writer = new HistogramLogWriter(out);
        writer.outputComment("[Logged by faultline " + version + "]");
        writer.outputLogFormatVersion();
        // As HistogramLogWriter.outputStartTime(0) has it in UTC; it uses the local time zone.
        writer.outputComment(
                "[StartTime: 0.000 (seconds since epoch), Thu Jan 01 00:00:00 UTC 1970]");
        writer.outputLegend();
        return writer;
    }

    /// A text as a tag. The library's reader takes what follows a comma or a blank for the next
    /// field, and ends there: `{region:Dallas, TX}` becomes `{region:Dallas;_TX}`.
    public static String tag(String text) {
        return text.replace(',', ';').replaceAll("\\s", "_");
    }

    private static void print(Path file, Consumer<PrintStream> content) throws IOException {
        WholeFile.write(file, out -> print(out, content));
    }

    /// Prints into a stream. A print stream itself does not say why it fails.
    public static void print(OutputStream out, Consumer<PrintStream> content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var print = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
            content.accept(print);
        }
        bytes.writeTo(out);
    }
}
