package io.faultline.scenario.format;

import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Reads the durations of spans from OpenTelemetry traces in OTLP JSON. A series is a service and a
/// span name.
final class OtlpSpans implements LatencyFormat {

    /// Times are in nanoseconds since the Unix epoch; 0 if they are missing.
    private record TraceSpan(String name, long start, long end) {
        boolean isComplete() {
            return start > 0 && end >= start;
        }
    }

    @Override
    public boolean recognises(String beginning) {
        var names = JsonStream.namesIn(beginning);
        return List.of(
                        "resourceSpans",
                        "resource_spans",
                        "scopeSpans",
                        "instrumentationLibrarySpans",
                        "resourceMetrics",
                        "resourceLogs")
                .stream()
                .anyMatch(names::contains);
    }

    @Override
    public LatencySeries read(LatencyFile file) {
        var series = new TreeMap<String, List<TraceSpan>>();
        JsonStream.forEachDocument(file, json -> readDocument(json, series));
        if (series.isEmpty()) {
            throw new IllegalArgumentException(
                    "it is OTLP JSON without spans; export traces, because metrics and logs cannot"
                            + " be read");
        }
        var names = file.chooseSeries(series.keySet());
        var chosen = names.stream().flatMap(name -> series.get(name).stream()).toList();
        var spans = chosen.stream().filter(TraceSpan::isComplete).toList();
        if (spans.isEmpty()) {
            throw new IllegalArgumentException(
                    "no span of '%s' has a startTimeUnixNano and a later endTimeUnixNano; export finished spans"
                            .formatted(names.getFirst()));
        }
        file.noteChoice(names, series.size());
        if (spans.size() < chosen.size()) {
            file.note(
                    "left out %s without a valid start and end"
                            .formatted(Quantity.count(chosen.size() - spans.size(), "span")));
        }
        return toSeries(spans);
    }

    private static LatencySeries toSeries(List<TraceSpan> spans) {
        var counts = new TreeMap<BigDecimal, Long>();
        spans.stream()
                .mapToLong(it -> it.end() - it.start())
                .sorted()
                .forEach(nanos -> counts.merge(BigDecimal.valueOf(nanos), 1L, Long::sum));
        long first = spans.stream().mapToLong(TraceSpan::start).min().orElseThrow();
        long last = spans.stream().mapToLong(TraceSpan::end).max().orElseThrow();
        var span = Optional.of(Duration.ofNanos(last - first)).filter(Duration::isPositive);
        return LatencySeries.ofRequests("OTLP spans", counts, span);
    }

    /// Tempo calls the list `batches`; Tempo and Jaeger may wrap it in `trace` or `result`.
    private static void readDocument(JsonStream json, Map<String, List<TraceSpan>> series) {
        json.forEachElement(() -> readDocument(json, series));
        json.forEachProperty(name -> {
            switch (name) {
                case "resourceSpans", "resource_spans", "batches" ->
                        json.forEachElement(() -> readResource(json, series));
                case "trace", "result" -> readDocument(json, series);
                default -> {}
            }
        });
    }

    private static void readResource(JsonStream json, Map<String, List<TraceSpan>> series) {
        var attributes = new HashMap<String, String>();
        var spans = new ArrayList<TraceSpan>();
        json.forEachProperty(name -> {
            switch (name) {
                case "resource" ->
                        forEachIn(json, "attributes", () -> readAttribute(json, attributes));
                case "scopeSpans", "scope_spans", "instrumentationLibrarySpans" ->
                        json.forEachElement(
                                () -> forEachIn(json, "spans", () -> spans.add(readSpan(json))));
                default -> {}
            }
        });
        var service = attributes.getOrDefault("service.name", "unknown_service");
        spans.forEach(span ->
                series.computeIfAbsent(service + " " + span.name(), _ -> new ArrayList<>())
                        .add(span));
    }

    private static void forEachIn(JsonStream json, String array, Runnable element) {
        json.forEachProperty(name -> {
            if (name.equals(array)) {
                json.forEachElement(element);
            }
        });
    }

    private static void readAttribute(JsonStream json, Map<String, String> attributes) {
        var fields = new HashMap<String, String>();
        json.forEachProperty(name -> {
            fields.put(name, json.text());
            json.forEachProperty(_ -> fields.put(name, json.text()));
        });
        attributes.put(fields.get("key"), fields.getOrDefault("value", ""));
    }

    private static TraceSpan readSpan(JsonStream json) {
        var fields = new HashMap<String, String>();
        json.forEachProperty(name -> {
            switch (name) {
                case "name" -> fields.put(name, json.text());
                case "startTimeUnixNano", "start_time_unix_nano" ->
                        fields.put("start", json.text());
                case "endTimeUnixNano", "end_time_unix_nano" -> fields.put("end", json.text());
                default -> {}
            }
        });
        return new TraceSpan(
                fields.getOrDefault("name", ""),
                nanos(json, fields.getOrDefault("start", "")),
                nanos(json, fields.getOrDefault("end", "")));
    }

    private static long nanos(JsonStream json, String text) {
        return text.isEmpty() ? 0 : json.number(text).longValue();
    }
}
