package io.faultline.scenario.log;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.report.program.HostLine;
import io.faultline.report.program.MergedLog;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.Fields;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Reconstructs the merged log of all hosts from the `events.ndjson` (optionally gzipped) of a
/// stored run. Every release has written that file, so results of older releases can be read too.
public final class RecordedLog {

    private static final Map<String, Class<? extends Record>> EVENT_TYPES =
            MergedLog.LOGGED_KINDS.stream().collect(Collectors.toMap(Kind::name, kind -> kind));

    /// The values of fields that an event omits, or that earlier releases did not store.
    private static final Map<String, Object> DEFAULTS =
            Map.of(
                    "occurrence",
                    1L,
                    "direction",
                    "",
                    "scope",
                    "unknown",
                    "hosts",
                    List.of(),
                    "strength",
                    "unrated",
                    "requested",
                    false,
                    "completed",
                    false,
                    "unhealthy",
                    "",
                    "startError",
                    "");

    private final Path eventsFile;

    /// @param eventsFile compressed if its name ends with `.gz`
    public RecordedLog(Path eventsFile) {
        this.eventsFile = eventsFile;
    }

    /// Finds the event file in a run's results directory; empty if there is none.
    public static Optional<RecordedLog> in(Path results) {
        return Stream.of("events.ndjson", "events.ndjson.gz")
                .map(results::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .map(RecordedLog::new);
    }

    public Path file() {
        return eventsFile;
    }

    /// @throws DamagedResults if the file cannot be read as events
    public void forEachLine(Consumer<HostLine> reader) throws IOException {
        var log = new MergedLog(reader);
        forEachStoredLine((line, number) -> parseEvent(number, line).ifPresent(log::addEntry));
    }

    /// Passes each line of the file with its number.
    ///
    /// @throws DamagedResults if the file cannot be decompressed
    public void forEachStoredLine(ObjLongConsumer<String> reader) throws IOException {
        try (var stored = Files.newInputStream(eventsFile);
                var bytes =
                        eventsFile.toString().endsWith(".gz")
                                ? new GZIPInputStream(stored, 1 << 16)
                                : stored;
                var lines =
                        new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8))) {
            long number = 1;
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                reader.accept(line, number++);
            }
        } catch (EOFException | ZipException _) {
            throw new DamagedResults(eventsFile, "it cannot be decompressed");
        }
    }

    public DamagedResults notAnEvent(long lineNumber) {
        return new DamagedResults(eventsFile, "line " + lineNumber + " is not an event");
    }

    private Optional<Trace.Entry> parseEvent(long number, String line) {
        try {
            return toEntry(Fields.read(line));
        } catch (IllegalArgumentException _) {
            throw notAnEvent(number);
        }
    }

    /// Stored events have no index and no cause.
    private static Optional<Trace.Entry> toEntry(Fields event) {
        var kind = EVENT_TYPES.get(event.text("kind"));
        if (kind == null) {
            return Optional.empty();
        }
        var time = new SimTime(event.number("t"));
        var what = (Observation) expandAbbreviations(event.fields("what"), kind).as(kind);
        return Optional.of(new Trace.Entry(0, time, event.text("actor"), what, Trace.NO_CAUSE));
    }

    /// Undoes the stored form: keys are in kebab case, a node is written as its name, and some
    /// fields may be absent.
    private static Fields expandAbbreviations(Fields what, Class<? extends Record> kind) {
        var values = new LinkedHashMap<>(what.values());
        for (var component : kind.getRecordComponents()) {
            values.computeIfAbsent(component.getName(), it -> what.values().get(Kind.kebab(it)));
        }
        for (var key : List.of("node", "peer")) {
            values.computeIfPresent(
                    key, (_, name) -> new Fields(new LinkedHashMap<>(Map.of("name", name))));
        }
        DEFAULTS.forEach(values::putIfAbsent);
        return new Fields(values);
    }
}
