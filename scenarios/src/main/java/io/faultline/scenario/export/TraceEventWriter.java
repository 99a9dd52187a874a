package io.faultline.scenario.export;

import io.faultline.report.json.Json;
import io.faultline.report.json.JsonObject;
import io.faultline.report.json.RecordJson;
import io.faultline.report.program.SpanChart;
import io.faultline.report.timeline.Interval;
import io.faultline.scenario.campaign.Fields;

import tools.jackson.core.JsonGenerator;

import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/// A streaming writer for the JSON Trace Event Format, which Perfetto reads. Each group of tracks
/// becomes a process, and each track a thread. A track is in one state at a time, so its slices
/// never overlap. Only the track names and their open slices are kept in memory.
final class TraceEventWriter implements AutoCloseable {

    private static final int FIRST_THREAD_ID = 1000;
    private static final int NANO_DIGITS = 3;

    private final JsonGenerator json;
    private final Consumer<SpanChart.Span> ended;
    private final Map<String, Integer> processIdByGroup = new LinkedHashMap<>();
    private final Map<Track, Ids> idsByTrack = new LinkedHashMap<>();
    private final Map<Track, Slice> openSlices = new HashMap<>(); // looked up, never iterated

    /// One row of the timeline.
    record Track(String group, String name) {}

    /// @param processId the id of the track's group
    /// @param threadId the track's id, unique across groups
    private record Ids(int processId, int threadId) {}

    /// A slice that has begun.
    private record Slice(String name, long startNanos, Map<String, Object> details) {}

    /// @param ended is told of each slice
    TraceEventWriter(OutputStream out, Consumer<SpanChart.Span> ended) {
        this.ended = ended;
        json = Json.compact(out);
        json.writeStartObject();
        json.writeStringProperty("displayTimeUnit", "ms");
        json.writeArrayPropertyStart("traceEvents");
    }

    /// Adds a track at this position, even if it stays empty.
    void declareTrack(Track track) {
        findOrCreateIds(track);
    }

    void beginSlice(Track track, String slice, long nanos) {
        beginSlice(track, slice, nanos, Map.of());
    }

    /// Ends the track's open slice, and begins a new one.
    void beginSlice(Track track, String slice, long nanos, Map<String, Object> details) {
        declareTrack(track);
        endSlice(track, nanos);
        openSlices.put(track, new Slice(slice, nanos, details));
    }

    /// Ends and writes the track's open slice, if there is one.
    void endSlice(Track track, long nanos) {
        var slice = openSlices.remove(track);
        if (slice != null) {
            ended.accept(
                    new SpanChart.Span(
                            track.group(),
                            track.name(),
                            slice.name(),
                            new Interval(slice.startNanos(), nanos)));
            var event = event("X", track, slice.name(), slice.startNanos());
            write(event.with("dur", toMicros(nanos - slice.startNanos())), slice.details());
        }
    }

    boolean hasOpenSlice(Track track) {
        return openSlices.containsKey(track);
    }

    /// Marks an instant.
    void markInstant(Track track, String name, long nanos, Map<String, Object> details) {
        write(event("i", track, name, nanos).with("s", "t"), details);
    }

    /// Sets the values of a counter track from a time on.
    void writeCounters(Track track, long nanos, Map<String, Long> values) {
        write(event("C", track, track.name(), nanos), values);
    }

    private JsonObject event(String phase, Track track, String name, long nanos) {
        var ids = findOrCreateIds(track);
        return new JsonObject()
                .with("ph", phase)
                .with("name", name)
                .with("cat", track.group())
                .with("pid", ids.processId())
                .with("tid", ids.threadId())
                .with("ts", toMicros(nanos));
    }

    /// The unit of the format is a microsecond.
    private static BigDecimal toMicros(long nanos) {
        return BigDecimal.valueOf(nanos, NANO_DIGITS);
    }

    private void write(JsonObject event, Map<String, ?> details) {
        var arguments = new JsonObject();
        details.forEach((name, value) -> arguments.with(name, argument(value)));
        RecordJson.value(json, details.isEmpty() ? event : event.with("args", arguments));
    }

    private static Object argument(Object value) {
        return switch (value) {
            case Long number -> number;
            case Fields(var members) -> members.toString();
            default -> value.toString();
        };
    }

    private Ids findOrCreateIds(Track track) {
        var known = idsByTrack.get(track);
        if (known != null) {
            return known;
        }
        int process = processIdByGroup.getOrDefault(track.group(), processIdByGroup.size() + 1);
        if (processIdByGroup.putIfAbsent(track.group(), process) == null) {
            writeNameAndPosition("process", new Ids(process, process), track.group());
        }
        var ids = new Ids(process, FIRST_THREAD_ID + idsByTrack.size());
        writeNameAndPosition("thread", ids, track.name());
        idsByTrack.put(track, ids);
        return ids;
    }

    private void writeNameAndPosition(String what, Ids ids, String name) {
        write(metadata(what + "_name", ids), Map.of("name", name));
        write(metadata(what + "_sort_index", ids), Map.of("sort_index", (long) ids.threadId()));
    }

    private static JsonObject metadata(String name, Ids ids) {
        return new JsonObject()
                .with("ph", "M")
                .with("name", name)
                .with("pid", ids.processId())
                .with("tid", ids.threadId());
    }

    /// Ends all open slices at the end of the run.
    void endOpenSlices(long nanos) {
        idsByTrack.keySet().forEach(track -> endSlice(track, nanos));
    }

    @Override
    public void close() {
        json.writeEndArray();
        json.writeEndObject();
        json.writeRaw('\n');
        json.close();
    }
}
