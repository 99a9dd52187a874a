package io.faultline.scenario.format;

import io.faultline.kernel.random.Distribution;
import io.faultline.kernel.random.Empirical;
import io.faultline.kernel.random.Histogram;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.format.DataFiles.Input;
import io.faultline.scenario.format.Yaml.Scalar;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// Builds an empirical latency distribution from a file of measurements, for scenario values such
/// as `empirical(rtt.csv)`.
///
/// The file may be an HdrHistogram log, the output of `ping`, or CSV with one value per row.
public record EmpiricalDistributionReader(DataFiles dataFiles, Problems problems) {

    /// The most distinct values that are kept. Values are rounded to fewer digits until they fit.
    static final int MAX_DISTINCT_VALUES = 20_000;

    private static final Pattern EMPIRICAL_CALL =
            Pattern.compile("\\s*empirical\\s*\\((.*)\\)\\s*");
    private static final Pattern FILE_NAME_PATTERN =
            Pattern.compile("file\\s*=.*|.*\\.\\p{Alpha}\\w*|.*[/\\\\].*");
    private static final List<String> OPTION_NAMES =
            List.of("file", "unit", "column", "tag", "encoding");

    /// A reply line of `ping` in any language: it has `ttl=`, or the English `time`. Duplicate
    /// replies are excluded.
    private static final Pattern PING_REPLY =
            Pattern.compile(
                    "(?im)^(?!.*DUP!)(?=.*\\b(?:ttl=|time[=<]))"
                            + ".*?[=<]\\s*(\\d+(?:[.,]\\d+)?)\\s*ms\\b");

    /// The number of leading characters from which the file's format is detected.
    private static final int FORMAT_DETECTION_CHARS = 20_000;

    /// Whether a value is a distribution in a file.
    static boolean refersToFile(Yaml node) {
        return node instanceof Scalar scalar
                && EMPIRICAL_CALL.matcher(scalar.text()).matches()
                && FILE_NAME_PATTERN.matcher(splitArguments(scalar.text()).getFirst()).matches();
    }

    private static List<String> splitArguments(String text) {
        var call = EMPIRICAL_CALL.matcher(text);
        return call.matches()
                ? Arrays.stream(call.group(1).split(",", -1)).map(String::strip).toList()
                : List.of();
    }

    /// Reads a distribution, or reports a problem and returns empty.
    Optional<Object> read(Scalar named) {
        var options = parseOptions(named);
        if (options.isEmpty()) {
            return Optional.empty();
        }
        var file = options.get("file");
        var input =
                dataFiles.read(named.place(), file, Optional.ofNullable(options.get("encoding")));
        if (input.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(toDistribution(readLatencyCounts(input.get(), options)));
        } catch (IllegalArgumentException e) {
            problems.add(named.place(), input.get().name() + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    /// The times in a file, in nanoseconds, in ascending order.
    ///
    /// @param rows only lines that contain this text are read; empty for all lines
    /// @param options the unit, column, tag and encoding, where specified
    /// @throws IllegalArgumentException if the file has no valid times
    public Optional<double[]> readSortedNanos(
            Place named, String file, Optional<String> rows, Map<String, String> options) {
        return dataFiles
                .read(named, file, Optional.ofNullable(options.get("encoding")))
                .map(input -> rows.map(text -> keepLinesContaining(text, input)).orElse(input))
                .map(input -> {
                    try {
                        return readLatencyCounts(input, options).entrySet().stream()
                                .flatMapToDouble(entry ->
                                        DoubleStream.generate(entry.getKey()::doubleValue)
                                                .limit(entry.getValue()))
                                .toArray();
                    } catch (IllegalArgumentException e) {
                        throw new IllegalArgumentException(input.name() + ": " + e.getMessage(), e);
                    }
                });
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
        return new Input(input.name(), input.bytes(), kept, input.hasUnknownEncoding());
    }

    /// Parses the arguments of `empirical(…)`, or reports a problem and returns an empty map.
    private Map<String, String> parseOptions(Scalar named) {
        var options = new LinkedHashMap<String, String>();
        for (var argument : splitArguments(named.text())) {
            int equals = argument.indexOf('=');
            var name =
                    equals >= 0
                            ? argument.substring(0, equals).strip()
                            : options.isEmpty() ? "file" : "unit";
            if (!OPTION_NAMES.contains(name) || options.containsKey(name)) {
                problems.add(
                        named.place(),
                        "empirical takes a file and its unit, column, tag or encoding, as in"
                                + " empirical(rtt.csv,ms); got '%s'".formatted(argument));
                return Map.of();
            }
            options.put(name, argument.substring(equals + 1).strip());
        }
        return options;
    }

    private SortedMap<BigDecimal, Long> readLatencyCounts(
            Input input, Map<String, String> options) {
        var unit = parseUnitOption(options);
        var beginning =
                input.text().substring(0, Math.min(FORMAT_DETECTION_CHARS, input.text().length()));
        if (IntervalLog.isIntervalLog(input, beginning)) {
            return new IntervalLog(dataFiles, input, unit, Optional.ofNullable(options.get("tag")))
                    .readLatencyCounts();
        }
        return PING_REPLY.matcher(beginning).find()
                ? readPingOutput(input)
                : new CsvLatencyReader(
                                dataFiles, input, unit, Optional.ofNullable(options.get("column")))
                        .readLatencyCounts();
    }

    private static Optional<TimeUnit> parseUnitOption(Map<String, String> options) {
        var unit = Optional.ofNullable(options.get("unit"));
        var known = unit.flatMap(TimeUnit::in).or(() -> unit.flatMap(TimeUnit::ofDurationWord));
        if (unit.isPresent() && known.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown unit '%s'; known: ns, us, ms, s, min".formatted(unit.get()));
        }
        return known;
    }

    /// Reads one-way latencies, by halving the round-trip times of `ping`.
    private SortedMap<BigDecimal, Long> readPingOutput(Input input) {
        var counts = new TreeMap<BigDecimal, Long>();
        PING_REPLY
                .matcher(input.text())
                .results()
                .map(line -> new BigDecimal(line.group(1).replace(',', '.')))
                .forEach(millis ->
                        counts.merge(
                                millis.movePointRight(6).divide(BigDecimal.TWO), 1L, Long::sum));
        dataFiles
                .noteListener()
                .accept(
                        "%s: ping measures round trips, so each time is halved (%s)"
                                .formatted(
                                        input.name(),
                                        Quantity.count(
                                                counts.values().stream()
                                                        .mapToInt(Long::intValue)
                                                        .sum(),
                                                "time")));
        return counts;
    }

    /// The distribution of values, to the nanosecond.
    private static Distribution toDistribution(SortedMap<BigDecimal, Long> counts) {
        var kept = roundToSignificantDigits(counts, 18);
        for (int digits = 6; kept.size() > MAX_DISTINCT_VALUES; digits--) {
            kept = roundToSignificantDigits(counts, digits);
        }
        return kept.values().stream().allMatch(count -> count == 1)
                ? new Empirical(List.copyOf(kept.keySet()))
                : Histogram.of(kept);
    }

    private static SortedMap<Double, Long> roundToSignificantDigits(
            SortedMap<BigDecimal, Long> counts, int digits) {
        var context = new MathContext(digits, RoundingMode.HALF_UP);
        var rounded = new TreeMap<Double, Long>();
        counts.forEach((nanos, count) ->
                rounded.merge(
                        nanos.round(context).setScale(0, RoundingMode.HALF_UP).doubleValue(),
                        count,
                        Long::sum));
        return rounded;
    }
}
