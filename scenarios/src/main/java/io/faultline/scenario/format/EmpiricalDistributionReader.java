package io.faultline.scenario.format;

import io.faultline.kernel.random.Distribution;
import io.faultline.scenario.format.DataFiles.Input;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Builds an empirical latency distribution from a file of measurements, for scenario values such
/// as `empirical(rtt.csv)`.
///
/// The format is recognised by the content. What is in none of the tools' formats is read as CSV
/// with one value per row.
public record EmpiricalDistributionReader(DataFiles dataFiles, Problems problems) {

    private static final List<LatencyFormat> FORMATS =
            List.of(
                    new PrometheusJson(),
                    new OtlpSpans(),
                    new K6Output(),
                    new PrometheusText(),
                    new GcLog(),
                    new PercentileOutput(),
                    new GatlingLog(),
                    new JMeterResults(),
                    new JMeterAggregate(),
                    new LocustStatistics(),
                    new PingOutput(),
                    new BucketTable());

    private static final Pattern EMPIRICAL_CALL =
            Pattern.compile("\\s*empirical\\s*\\((.*)\\)\\s*");
    private static final Pattern FILE_NAME_PATTERN =
            Pattern.compile("file\\s*=.*|.*\\.\\p{Alpha}\\w*|.*[/\\\\].*");
    private static final List<String> OPTION_NAMES =
            List.of("file", "unit", "column", "tag", "series", "tail", "encoding");

    /// The number of leading characters from which the file's format is detected.
    private static final int FORMAT_DETECTION_CHARS = 20_000;

    /// A histogram may count billions of values, which would make no comparison sharper.
    private static final long MAX_SAMPLES = 10_000_000;

    /// Whether a value is a distribution in a file.
    static boolean refersToFile(Yaml node) {
        return node instanceof Scalar scalar && refersToFile(scalar.text());
    }

    static boolean refersToFile(String text) {
        return EMPIRICAL_CALL.matcher(text).matches()
                && FILE_NAME_PATTERN.matcher(splitArguments(text).getFirst()).matches();
    }

    private static List<String> splitArguments(String text) {
        var call = EMPIRICAL_CALL.matcher(text);
        return call.matches()
                ? Arrays.stream(call.group(1).split(",", -1)).map(String::strip).toList()
                : List.of();
    }

    /// Reads a distribution, or reports a problem and returns empty.
    Optional<Object> read(Scalar named) {
        var options = parseOptions(named.place(), named.text());
        if (options.isEmpty()) {
            return Optional.empty();
        }
        var tail = options.get("tail");
        if (tail != null && !"pareto".equals(tail)) {
            problems.add(named.place(), "tail must be pareto; got '%s'".formatted(tail));
            return Optional.empty();
        }
        var measured = readSeries(named.place(), options).map(LatencySeries::distribution);
        if (tail == null) {
            return measured.map(it -> it);
        }
        return measured.map(
                it -> MeasuredTail.of(it).<Distribution>map(MeasuredTail::extended).orElse(it));
    }

    /// The same for the arguments of `empirical`, as in `rtt.csv,ms`.
    public Optional<LatencySeries> readSeries(Place named, String arguments) {
        var options = parseOptions(named, "empirical(" + arguments + ")");
        return options.isEmpty() ? Optional.empty() : readSeries(named, options);
    }

    /// Reads a file and echoes its summary, or reports a problem and returns empty.
    Optional<LatencySeries> readSeries(Place named, Map<String, String> options) {
        var input =
                dataFiles.read(
                        named, options.get("file"), Optional.ofNullable(options.get("encoding")));
        if (input.isEmpty()) {
            return Optional.empty();
        }
        try {
            var file = new LatencyFile(dataFiles, input.get(), options);
            var series = seriesIn(file);
            file.note(series.summary());
            return Optional.of(series);
        } catch (IllegalArgumentException e) {
            problems.add(named, input.get().name() + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    /// The times in a file, in nanoseconds, in ascending order.
    ///
    /// @param rows only lines that contain this text are read; empty for all lines
    /// @param options the unit, column and series, where specified
    /// @throws IllegalArgumentException if the file has no valid times
    public Optional<double[]> readSortedNanos(
            Place named, String file, Optional<String> rows, Map<String, String> options) {
        return dataFiles
                .read(named, file)
                .map(input -> rows.map(text -> keepLinesContaining(text, input)).orElse(input))
                .map(input -> {
                    try {
                        return samplesOf(seriesIn(new LatencyFile(dataFiles, input, options)));
                    } catch (IllegalArgumentException e) {
                        throw new IllegalArgumentException(input.name() + ": " + e.getMessage(), e);
                    }
                });
    }

    /// Of buckets or percentiles, as many evenly spaced values as were measured.
    private static double[] samplesOf(LatencySeries series) {
        if (series.count() == 0) {
            throw new IllegalArgumentException(
                    "it does not say how many values were measured; export the values or the counts"
                            + " of buckets");
        }
        long count = Math.min(series.count(), MAX_SAMPLES);
        return LongStream.range(0, count)
                .mapToDouble(i -> series.distribution().quantile((i + 0.5) / count))
                .toArray();
    }

    /// Keeps the header line and the lines that contain a text.
    private static Input keepLinesContaining(String text, Input input) {
        var lines = input.text().lines().toList();
        var kept =
                IntStream.range(0, lines.size())
                        .filter(i -> i == 0 || lines.get(i).contains(text))
                        .mapToObj(lines::get)
                        .collect(Collectors.joining("\n", "", "\n"));
        if (kept.lines().count() < 2) {
            throw new IllegalArgumentException(
                    "%s: no line contains '%s'".formatted(input.name(), text));
        }
        return new Input(input.name(), kept);
    }

    /// Parses the arguments of `empirical(…)`, or reports a problem and returns an empty map.
    private Map<String, String> parseOptions(Place named, String call) {
        var options = new LinkedHashMap<String, String>();
        for (var argument : splitArguments(call)) {
            int equals = argument.indexOf('=');
            var name =
                    equals >= 0
                            ? argument.substring(0, equals).strip()
                            : options.isEmpty() ? "file" : "unit";
            if (!OPTION_NAMES.contains(name) || options.containsKey(name)) {
                problems.add(
                        named,
                        "empirical takes a file and its unit, column, tag, series, tail or"
                                + " encoding, as in"
                                + " empirical(rtt.csv,ms); got '%s'".formatted(argument));
                return Map.of();
            }
            options.put(name, argument.substring(equals + 1).strip());
        }
        return options;
    }

    private static LatencySeries seriesIn(LatencyFile file) {
        var series = readAnyFormat(file);
        for (var option : file.unusedOptions()) {
            file.note(
                    "'%s' is ignored, because the format is %s".formatted(option, series.format()));
        }
        return series;
    }

    private static LatencySeries readAnyFormat(LatencyFile file) {
        var input = file.input();
        var beginning =
                input.text().substring(0, Math.min(FORMAT_DETECTION_CHARS, input.text().length()));
        if (IntervalLog.isIntervalLog(input, beginning)) {
            return new IntervalLog(file).read();
        }
        for (var format : FORMATS) {
            if (format.recognises(beginning)) {
                return format.read(file);
            }
        }
        return new CsvLatencyReader(file).read();
    }
}
