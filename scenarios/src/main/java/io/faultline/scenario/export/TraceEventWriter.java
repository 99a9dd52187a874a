package io.faultline.scenario.export;

import io.faultline.report.json.Json;

import tools.jackson.core.JsonGenerator;

import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A streaming writer for the JSON Trace Event Format, which Perfetto reads. Each group of tracks
/// becomes a process, and each track a thread. A track is in one state at a time, so its slices
/// never overlap. Only the track names and their open slices are kept in memory.
final class TraceEventWriter implements AutoCloseable {

    private static final int FIRST_THREAD_ID = 1000;
    private static final int NANO_DIGITS = 3;

    private final JsonGenerator json;
    private final Map<String, Integer> processIdByGroup = new LinkedHashMap<>();
    private final Map<Track, State> stateByTrack = new LinkedHashMap<>();

    /// One row of the timeline.
    record Track(String group, String name) {}

    /// @param processId the id of the track's group
    /// @param threadId the track's id, unique across groups
    /// @param openSlice the slice in progress, if any
    private record State(int processId, int threadId, Optional<Slice> openSlice) {
        State withOpenSlice(Optional<Slice> other) {
            return new State(processId, threadId, other);
        }
    }

    /// A slice that has begun.
    private record Slice(String name, long startNanos, Map<String, Object> details) {}

    TraceEventWriter(OutputStream out) {
        json = Json.compact(out);
        json.writeStartObject();
        json.writeStringProperty("displayTimeUnit", "ms");
        json.writeArrayPropertyStart("traceEvents");
    }

    /// Adds a track at this position, even if it stays empty.
    void declareTrack(Track track) {
        findOrCreateState(track);
    }

    /// Ends the track's open slice, and begins a new one.
    void beginSlice(Track track, String slice, long nanos, Map<String, Object> details) {
        endSlice(track, nanos);
        stateByTrack.put(
                track,
                findOrCreateState(track)
                        .withOpenSlice(Optional.of(new Slice(slice, nanos, details))));
    }

    /// Ends and writes the track's open slice, if there is one.
    void endSlice(Track track, long nanos) {
        if (hasOpenSlice(track)) {
            var state = stateByTrack.get(track);
            var slice = state.openSlice().orElseThrow();
            beginEvent("X", track, slice.name(), slice.startNanos());
            json.writeNumberProperty("dur", toMicros(nanos - slice.startNanos()));
            writeDetails(slice.details());
            json.writeEndObject();
            stateByTrack.put(track, state.withOpenSlice(Optional.empty()));
        }
    }

    boolean hasOpenSlice(Track track) {
        return stateByTrack.containsKey(track) && stateByTrack.get(track).openSlice().isPresent();
    }

    /// Marks an instant.
    void markInstant(Track track, String name, long nanos, Map<String, Object> details) {
        beginEvent("i", track, name, nanos);
        json.writeStringProperty("s", "t");
        writeDetails(details);
        json.writeEndObject();
    }

    /// Sets the values of a counter track from a time on.
    void writeCounters(Track track, long nanos, Map<String, Long> values) {
        beginEvent("C", track, track.name(), nanos);
        writeDetails(new LinkedHashMap<>(values));
        json.writeEndObject();
    }

    private void beginEvent(String phase, Track track, String name, long nanos) {
        var state = findOrCreateState(track);
        json.writeStartObject();
        json.writeStringProperty("ph", phase);
        json.writeStringProperty("name", name);
        json.writeStringProperty("cat", track.group());
        json.writeNumberProperty("pid", state.processId());
        json.writeNumberProperty("tid", state.threadId());
        json.writeNumberProperty("ts", toMicros(nanos));
    }

    /// The unit of the format is a microsecond.
    private static BigDecimal toMicros(long nanos) {
        return BigDecimal.valueOf(nanos, NANO_DIGITS);
    }

    private void writeDetails(Map<String, Object> details) {
        if (!details.isEmpty()) {
            json.writeObjectPropertyStart("args");
            details.forEach((name, value) -> {
                if (value instanceof Long number) {
                    json.writeNumberProperty(name, number);
                } else {
                    json.writeStringProperty(name, value.toString());
                }
            });
            json.writeEndObject();
        }
    }

    private State findOrCreateState(Track track) {
        var known = stateByTrack.get(track);
        if (known != null) {
            return known;
        }
        int process = processIdByGroup.getOrDefault(track.group(), processIdByGroup.size() + 1);
        if (processIdByGroup.putIfAbsent(track.group(), process) == null) {
            writeNameMetadata("process", process, process, track.group(), process);
        }
        int thread = FIRST_THREAD_ID + stateByTrack.size();
        writeNameMetadata("thread", process, thread, track.name(), thread);
        var state = new State(process, thread, Optional.empty());
        stateByTrack.put(track, state);
        return state;
    }

    private void writeNameMetadata(
            String what, int process, int thread, String name, int position) {
        for (var property : List.of("name", "sort_index")) {
            json.writeStartObject();
            json.writeStringProperty("ph", "M");
            json.writeStringProperty("name", what + "_" + property);
            json.writeNumberProperty("pid", process);
            json.writeNumberProperty("tid", thread);
            json.writeObjectPropertyStart("args");
            if (property.equals("name")) {
                json.writeStringProperty(property, name);
            } else {
                json.writeNumberProperty(property, position);
            }
            json.writeEndObject();
            json.writeEndObject();
        }
    }

    /// Ends all open slices at the end of the run.
    void endOpenSlices(long nanos) {
        new ArrayList<>(stateByTrack.keySet()).forEach(track -> endSlice(track, nanos));
    }

    @Override
    public void close() {
        json.writeEndArray();
        json.writeEndObject();
        json.writeRaw('\n');
        json.close();
    }
}
