package io.faultline.scenario.format;

import org.HdrHistogram.HistogramLogWriter;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// Writes the same durations in every format that `empirical` reads.
public final class MeasurementFormats {
    /// The rate at which the durations are said to occur.
    public static final int PER_SECOND = 100;

    private static final long START_MILLIS = 1_700_000_000_000L;
    private static final int MILLIS_APART = 1000 / PER_SECOND;

    /// The bounds of buckets grow by this factor.
    private static final double BUCKET_GROWTH = 1.1;

    /// @param options further arguments of `empirical`, such as `unit=ms`
    /// @param resolution the share by which p99 and p99.9 of a lognormal with a median of at least
    ///   20 ms may be off
    /// @param hasCount whether the file says how many values there are
    /// @param hasRate whether it says how often they occur
    public record Export(
            String content,
            List<String> options,
            double resolution,
            boolean hasCount,
            boolean hasRate) {
        /// The arguments of `empirical` for the file under a name.
        public String arguments(String file) {
            return file + options.stream().map(it -> "," + it).collect(Collectors.joining());
        }
    }

    private final double[] nanos;
    private final SequencedMap<String, Export> files = new LinkedHashMap<>();

    private MeasurementFormats(double[] nanos) {
        this.nanos = nanos.clone();
    }

    /// The files by their names.
    ///
    /// @param sortedNanos the durations in ascending order
    public static SequencedMap<String, Export> of(double... sortedNanos) {
        var formats = new MeasurementFormats(sortedNanos);
        formats.addValues();
        formats.addHdrHistograms();
        formats.addBuckets();
        formats.addPercentiles();
        formats.addReports();
        return formats.files;
    }

    private void add(String name, double resolution, String content, String... options) {
        boolean hasCount = !name.matches("prometheus-(rate|summary).*");
        boolean hasRate =
                !name.matches(
                        "(values|counts|buckets|percentiles|jmeter-aggregate).*|.*\\.(hgrm|prom)");
        files.put(name, new Export(content, List.of(options), resolution, hasCount, hasRate));
    }

    private void addValues() {
        add("values.csv", 0.01, "latency_ms\n" + each(i -> millis(i) + "\n"));
        add("counts.csv", 0.01, "latency_ms,count\n" + each(i -> millis(i) + ",1\n"));
        add(
                "k6.csv",
                0.01,
                "metric_name,timestamp,metric_value,status\n"
                        + each(i -> "http_req_duration," + start(i) + "," + millis(i) + ",200\n"));
        var point =
                """
                {"metric":"http_req_duration","type":"Point","data":{"time":"%s","value":%s}}
                """;
        add("k6.json", 0.01, each(i -> point.formatted(Instant.ofEpochMilli(start(i)), millis(i))));
        add(
                "jmeter.jtl",
                0.02,
                "timeStamp,elapsed,label\n" + each(i -> start(i) + "," + whole(i) + ",home\n"));
        add(
                "jmeter.xml",
                0.02,
                "<testResults>\n"
                        + each(i ->
                                "<sample t='%s' ts='%s' lb='home'/>\n"
                                        .formatted(whole(i), start(i)))
                        + "</testResults>\n");
        add(
                "gatling.log",
                0.02,
                each(i ->
                        "REQUEST\t\thome\t%s\t%s\tOK\t\n"
                                .formatted(start(i), start(i) + whole(i))));
        add(
                "hey.csv",
                0.01,
                "response-time,DNS+dialup,offset\n"
                        + each(i ->
                                text("%.4f,0,%.4f\n", nanos[i] / 1e9, (double) i / PER_SECOND)));
        var span =
                """
                {"resourceSpans":[{"scopeSpans":[{"spans":[\
                {"name":"home","startTimeUnixNano":"%s","endTimeUnixNano":"%s"}]}]}]}
                """;
        add(
                "otlp.json",
                0.01,
                each(i ->
                        span.formatted(
                                start(i) * 1_000_000,
                                start(i) * 1_000_000 + Math.round(nanos[i]))));
        add(
                "gc.log",
                0.01,
                each(i ->
                        "[%sms][info][gc] GC(%s) Pause Young %sms\n"
                                .formatted(i * MILLIS_APART, i, millis(i))));
        add(
                "ping.txt",
                0.01,
                each(i ->
                        "64 bytes from a: icmp_seq=%s ttl=57 time=%s ms\n"
                                .formatted((i + 1) % 65_536, millis(i)))
                        + "%1$s packets transmitted, %1$s received, time %2$sms\n"
                                .formatted(nanos.length, nanos.length * MILLIS_APART));
        add(
                "ping.json",
                0.01,
                each(i ->
                        "{\"seq\":%s,\"ttl\":57,\"time\":\"%s\"}\n"
                                .formatted((i + 1) % 65_536, millis(i)))
                        + "{\"transmitted\":%1$s,\"received\":%1$s,\"time\":%2$s}\n"
                                .formatted(nanos.length, nanos.length * MILLIS_APART));
    }

    private void addHdrHistograms() {
        var histogram = new org.HdrHistogram.Histogram(3);
        Arrays.stream(nanos).forEach(it -> histogram.recordValue(Math.round(it)));
        var log = new ByteArrayOutputStream();
        var writer = new HistogramLogWriter(log);
        writer.outputLogFormatVersion();
        writer.outputIntervalHistogram(0, seconds(), histogram);
        writer.close();
        add("intervals.hlog", 0.01, log.toString(StandardCharsets.UTF_8), "unit=ns");
        var table = new ByteArrayOutputStream();
        histogram.outputPercentileDistribution(
                new PrintStream(table, true, StandardCharsets.UTF_8), 1e6);
        var spectrum = table.toString(StandardCharsets.UTF_8);
        add("spectrum.hgrm", 0.03, spectrum, "unit=ms");
        add(
                "wrk2.txt",
                0.03,
                "Latency Distribution (HdrHistogram - Recorded Latency)\n"
                        + percentiles("%s%% %.2fms\n", 50, 99)
                        + spectrum
                        + text("%s requests in %.2fs, 1MB read\n", nanos.length, seconds()));
    }

    private void addBuckets() {
        var counts = new LinkedHashMap<String, Long>();
        for (double bound = 1e5; bound < at(100) * BUCKET_GROWTH; bound *= BUCKET_GROWTH) {
            counts.put(text("%.9f", bound / 1e9), atMost(bound));
        }
        counts.put("+Inf", (long) nanos.length);
        add("buckets.csv", BUCKET_GROWTH - 1, "le_s,cumulative_count\n" + rows(counts, "%s,%s\n"));
        add(
                "histogram.prom",
                BUCKET_GROWTH - 1,
                rows(counts, "call_seconds_bucket{le=\"%s\"} %s\n"));
        add(
                "prometheus-counters.json",
                BUCKET_GROWTH - 1,
                range(counts, count -> "[0,\"0\"],[%s,\"%s\"]".formatted(seconds(), count)));
        add(
                "prometheus-rate.json",
                BUCKET_GROWTH - 1,
                range(counts, count -> "[0,\"%1$s\"],[60,\"%1$s\"]".formatted(count / seconds())));
    }

    private void addPercentiles() {
        double[] usual = {50, 90, 99, 99.9, 100};
        add(
                "percentiles.csv",
                0.01,
                "percentile,ms\n"
                        + percentiles("p%s,%.3f\n", usual)
                        + "count,"
                        + nanos.length
                        + "\n");
        var values = percentiles(",%2$.3f", usual);
        add(
                "percentiles-columns.csv",
                0.01,
                "count,p50,p90,p99,p999,max\n" + nanos.length + values + "\n",
                "unit=ms");
        add(
                "locust.csv",
                0.01,
                "Name,Request Count,Requests/s,66%,50%,90%,99%,99.9%,100%\n"
                        + text(
                                "Aggregated,%s,%s,%.3f%s\n",
                                nanos.length, PER_SECOND, at(66) / 1e6, values));
        add(
                "jmeter-aggregate.csv",
                0.01,
                "Label,# Samples,Average,Median,90% Line,99% Line,99.9% Line,Max\n"
                        + text("TOTAL,%s,%.3f%s\n", nanos.length, mean() / 1e6, values));
        add(
                "prometheus-summary.prom",
                0.01,
                DoubleStream.of(usual)
                        .mapToObj(it ->
                                text(
                                        "call_seconds{quantile=\"%.3f\"} %s\n",
                                        it / 100, at(it) / 1e9))
                        .collect(Collectors.joining()));
        var trend = percentiles("\"p(%s)\":%.3f,", usual) + "\"avg\":" + mean() / 1e6;
        add(
                "k6-summary.json",
                0.01,
                """
                {"root_group":{},"metrics":{"http_req_duration":{%s},
                "http_reqs":{"count":%s,"rate":%s}}}
                """
                        .formatted(trend, nanos.length, PER_SECOND));
        add(
                "k6-new-summary.json",
                0.01,
                """
                {"config":{"duration":%s},"metadata":{"k6Version":"2.4.0"},"results":{"metrics":[
                {"name":"http_req_duration","values":{%s}},
                {"values":{"count":%s},"name":"http_reqs"}]}}
                """
                        .formatted(seconds(), trend, nanos.length));
        add(
                "k6.txt",
                0.01,
                "http_req_duration...: %s\nhttp_reqs...: %s %s/s\n"
                        .formatted(percentiles("p(%s)=%.3fms ", usual), nanos.length, PER_SECOND));
    }

    /// These end at p99, so p99.9 is interpolated.
    private void addReports() {
        add(
                "wrk.txt",
                0.2,
                text(
                        """
                        Thread Stats Avg Stdev Max +/- Stdev
                        Latency %.2fms 1.00ms %.2fms 90.00%%
                        Latency Distribution
                        %s%s requests in %.2fs, 1MB read
                        """,
                        mean() / 1e6,
                        at(100) / 1e6,
                        percentiles("%s%% %.2fms\n", 50, 75, 90, 99),
                        nanos.length,
                        seconds()));
        var hey =
                new StringBuilder(
                        text(
                                """
                                Summary:
                                  Total:\t%.4f secs
                                  Slowest:\t%.4f secs
                                  Fastest:\t%.4f secs
                                  Average:\t%.4f secs
                                Response time histogram:
                                """,
                                seconds(), at(100) / 1e9, nanos[0] / 1e9, mean() / 1e9));
        long below = 0;
        for (int i = 0; i <= 10; i++) {
            double bound = i == 10 ? at(100) : nanos[0] + i * (at(100) - nanos[0]) / 10;
            hey.append(text("  %.3f [%s]\t|■\n", bound / 1e9, atMost(bound) - below));
            below = atMost(bound);
        }
        hey.append("Latency distribution:\n");
        IntStream.of(10, 25, 50, 75, 90, 95, 99)
                .forEach(it -> hey.append(text("  %s%% in %.4f secs\n", it, at(it) / 1e9)));
        add("hey.txt", 0.05, hey.toString());
    }

    private static String range(Map<String, Long> counts, LongFunction<String> values) {
        return counts.entrySet().stream()
                .map(it ->
                        "{\"metric\":{\"le\":\"%s\"},\"values\":[%s]}"
                                .formatted(it.getKey(), values.apply(it.getValue())))
                .collect(
                        Collectors.joining(
                                ",", "{\"data\":{\"resultType\":\"matrix\",\"result\":[", "]}}"));
    }

    private static String rows(Map<String, Long> counts, String format) {
        return counts.entrySet().stream()
                .map(it -> format.formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining());
    }

    /// @param format of a percentage and its time in milliseconds
    private String percentiles(String format, double... percents) {
        return DoubleStream.of(percents)
                .mapToObj(it -> text(format, Numbers.plain(it), at(it) / 1e6))
                .collect(Collectors.joining());
    }

    private String each(IntFunction<String> line) {
        return IntStream.range(0, nanos.length).mapToObj(line).collect(Collectors.joining());
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    private static long start(int index) {
        return START_MILLIS + (long) index * MILLIS_APART;
    }

    private String millis(int index) {
        return text("%.4f", nanos[index] / 1e6);
    }

    private long whole(int index) {
        return Math.round(nanos[index] / 1e6);
    }

    private double at(double percent) {
        return nanos[(int) Math.ceil(percent * nanos.length / 100) - 1];
    }

    private long atMost(double bound) {
        return Arrays.stream(nanos).filter(it -> it <= bound).count();
    }

    private double mean() {
        return Arrays.stream(nanos).average().orElseThrow();
    }

    private double seconds() {
        return (double) nanos.length / PER_SECOND;
    }
}
