package io.faultline.scenario.export;

import io.faultline.model.recovery.Recovery;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.export.TraceEventWriter.Track;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Converts the event log of a run into a timeline for the Perfetto trace viewer. Tracks show the
/// faults, the actual state of nodes and shards, each controller's view of them, recoveries and
/// leadership. The log is streamed, so it may be of any length.
final class PerfettoExport {

    private static final String EVENTS = "events.ndjson";
    private static final long SECOND = 1_000_000_000;
    private static final String FAULTS = "faults";
    private static final String NODES = "nodes";
    private static final String TRUTH = "shards (ground truth)";
    private static final String LEADERS = "leadership";
    private static final String SYSTEM = "system";
    private static final Track OPERATIONS = new Track(SYSTEM, "operations per second");
    private static final Track ROUNDS = new Track(SYSTEM, "barrier");
    private static final Track QUORUM = new Track(SYSTEM, "quorum (ground truth)");
    private static final Map<String, Object> NOTHING = Map.of();

    private final TraceEventWriter tracks;
    private final Map<String, Track> faults = new HashMap<>();
    private final Map<String, Long> operations = new LinkedHashMap<>();
    private long second;
    private long last;

    private PerfettoExport(TraceEventWriter tracks) {
        this.tracks = tracks;
    }

    /// Writes the timeline of a run.
    ///
    /// @param results the run's directory, or its event log
    static void write(Path results, OutputStream out) throws IOException {
        var log = log(results);
        var result = log.resolveSibling("result.json");
        try (var lines = lines(log);
                var tracks = new TraceEventWriter(out)) {
            var timeline = new PerfettoExport(tracks);
            if (Files.exists(result)) {
                timeline.phases(result);
            }
            int number = 1;
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                timeline.event(log, number++, line);
            }
            timeline.end();
        } catch (EOFException | ZipException e) {
            throw new DamagedResults(log, "it cannot be decompressed");
        }
    }

    private static Path log(Path results) {
        var folder = Files.isDirectory(results) ? results : results.resolveSibling("");
        var name = results.getFileName() == null ? "" : results.getFileName().toString();
        if (Files.isRegularFile(results) && name.contains(".ndjson") && !name.startsWith("runs")) {
            return results;
        }
        for (var log : List.of(folder.resolve(EVENTS), folder.resolve(EVENTS + ".gz"))) {
            if (Files.exists(log)) {
                return log;
            }
        }
        throw ScenarioException.missing(
                results.toString(),
                Files.exists(folder.resolve("runs.ndjson"))
                        ? "a timeline requires a single run, but this directory contains many;"
                                + " ./faultline run --seed N --out DIR reproduces one of them with"
                                + " its events"
                        : "no " + EVENTS + " found");
    }

    private static BufferedReader lines(Path log) throws IOException {
        InputStream bytes = Files.newInputStream(log);
        if (log.toString().endsWith(".gz")) {
            bytes = new GZIPInputStream(bytes, 1 << 16);
        }
        return new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
    }

    private void phases(Path result) throws IOException {
        try {
            var fields = Fields.read(Files.readString(result));
            last = fields.fields("run").number("virtualTime");
            var track = new Track(SYSTEM, "phases");
            for (var phase : fields.fields("phases").values().entrySet()) {
                var span = (Fields) phase.getValue();
                if (span.number("from") < Math.min(last, span.number("to"))) {
                    tracks.become(track, phase.getKey(), span.number("from"), NOTHING);
                    tracks.end(track, Math.min(last, span.number("to")));
                }
            }
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new DamagedResults(result, "it is not the result of a run");
        }
    }

    private void event(Path log, int number, String line) {
        try {
            var event = Fields.read(line);
            long now = event.number("t");
            last = Math.max(last, now);
            flushOperations(now);
            tell(event.text("kind"), event.fields("what"), event.text("actor"), now);
        } catch (IllegalArgumentException e) {
            throw new DamagedResults(log, "line " + number + " is not an event");
        }
    }

    private void end() {
        flushOperations(last + SECOND);
        tracks.endAll(last);
    }

    private void tell(String kind, Fields what, String actor, long now) {
        switch (kind) {
            case "partition-placed" -> tracks.declare(new Track(TRUTH, what.text("partition")));
            case "fault-injected", "fault-took-effect", "fault-healed", "fault-skipped" ->
                    fault(kind, what, now);
            case "node-crashed", "node-stopped", "node-wiped", "node-paused" -> {
                var node = what.text("node");
                tracks.become(new Track(NODES, node), kind.substring(5), now, NOTHING);
                if (!kind.equals("node-paused")) {
                    tracks.end(new Track(LEADERS, node), now);
                }
            }
            case "node-restarted", "node-resumed" ->
                    tracks.end(new Track(NODES, what.text("node")), now);
            case "partition-down" ->
                    tracks.become(
                            new Track(TRUTH, what.text("partition")),
                            what.text("cause"),
                            now,
                            NOTHING);
            case "partition-up" -> tracks.end(new Track(TRUTH, what.text("partition")), now);
            case "leader-elected" ->
                    tracks.become(
                            new Track(LEADERS, what.text("node")),
                            "leader, term " + what.number("term"),
                            now,
                            NOTHING);
            case "leader-stepped-down" -> tracks.end(new Track(LEADERS, what.text("node")), now);
            case "vote-asked", "election-failed" ->
                    tracks.mark(new Track(LEADERS, what.text("node")), kind, now, details(what));
            case "quorum-gone" -> tracks.become(QUORUM, "none", now, details(what));
            case "quorum-back" -> tracks.end(QUORUM, now);
            case "round-opened" ->
                    tracks.become(ROUNDS, "round " + what.number("round"), now, NOTHING);
            case "round-completed" -> tracks.end(ROUNDS, now);
            case "round-broken", "round-went-on" -> {
                tracks.mark(ROUNDS, kind, now, details(what));
                tracks.end(ROUNDS, now);
            }
            case "operation-completed", "operation-rejected", "operation-lost" ->
                    operations.merge(kind.substring("operation-".length()), 1L, Long::sum);
            default -> belief(kind, what, Recovery.controllerOf(actor), now);
        }
    }

    /// Overlapping injections of one fault get separate tracks.
    private void fault(String kind, Fields what, long now) {
        long occurrence = what.values().containsKey("occurrence") ? what.number("occurrence") : 1;
        var key = what.number("fault") + "/" + occurrence;
        var name = what.values().containsKey("kind") ? " " + what.text("kind") : "";
        switch (kind) {
            case "fault-injected" -> {
                var track = new Track(FAULTS, what.number("fault") + name);
                for (int i = 2; tracks.isOpen(track); i++) {
                    track = new Track(FAULTS, what.number("fault") + name + " (" + i + ")");
                }
                faults.put(key, track);
                tracks.become(track, what.text("kind"), now, details(what));
            }
            case "fault-took-effect" -> {
                if (faults.containsKey(key)) {
                    tracks.mark(faults.get(key), "took effect", now, NOTHING);
                }
            }
            case "fault-healed" -> {
                if (faults.containsKey(key)) {
                    tracks.end(faults.remove(key), now);
                }
            }
            default ->
                    tracks.mark(
                            new Track(FAULTS, what.number("fault") + name),
                            "skipped",
                            now,
                            details(what));
        }
    }

    /// Adds an event about a controller's view or its recovery actions.
    private void belief(String kind, Fields what, String who, long now) {
        var recoveries = "recoveries by " + who;
        switch (kind) {
            case "status-changed" -> {
                var track = new Track("shards (view of " + who + ")", partition(what));
                if (what.text("to").equals("healthy")) {
                    tracks.end(track, now);
                } else {
                    tracks.become(track, what.text("to"), now, details(what));
                }
            }
            case "queued" ->
                    tracks.become(new Track(recoveries, partition(what)), kind, now, NOTHING);
            case "lock-reserved" ->
                    tracks.become(new Track(recoveries, partition(what)), "waiting", now, NOTHING);
            case "retry-scheduled" ->
                    tracks.become(new Track(recoveries, partition(what)), "backoff", now, NOTHING);
            case "phase-entered" -> {
                var track = new Track(recoveries, partition(what));
                var phase = what.text("phase");
                if (phase.equals("complete") || phase.equals("failed")) {
                    tracks.mark(track, phase, now, details(what));
                    tracks.end(track, now);
                } else {
                    tracks.become(track, phase, now, details(what));
                }
            }
            case "lock-released", "lock-timed-out", "lock-withdrawn" ->
                    tracks.end(new Track(recoveries, partition(what)), now);
            case "escalated" -> {
                var track = new Track(recoveries, partition(what));
                tracks.end(track, now);
                tracks.mark(track, kind, now, details(what));
            }
            case "paused" ->
                    tracks.become(new Track(SYSTEM, "pauses by " + who), kind, now, NOTHING);
            case "resumed" -> tracks.end(new Track(SYSTEM, "pauses by " + who), now);
            case "quorum-lost" ->
                    tracks.become(
                            new Track(SYSTEM, "quorum (view of " + who + ")"),
                            "none",
                            now,
                            details(what));
            case "quorum-restored" ->
                    tracks.end(new Track(SYSTEM, "quorum (view of " + who + ")"), now);
            case "mandate-taken" ->
                    tracks.become(
                            new Track(LEADERS, "leadership term"),
                            who + ", term " + what.number("term"),
                            now,
                            NOTHING);
            default -> {
                // Frequent events, such as messages, would hide everything else.
            }
        }
    }

    private static String partition(Fields what) {
        return what.text("partition");
    }

    private static Map<String, Object> details(Fields what) {
        var details = new LinkedHashMap<String, Object>();
        what.values()
                .forEach((name, value) -> {
                    if (value instanceof Fields fields) {
                        details.put(name, fields.values());
                    } else {
                        details.put(name, value);
                    }
                });
        return details;
    }

    /// Writes the operation counts of each active second, and zeros when activity stops.
    private void flushOperations(long now) {
        while (now / SECOND > second) {
            if (operations.isEmpty()) {
                second = now / SECOND;
                return;
            }
            tracks.count(OPERATIONS, second * SECOND, operations);
            if (operations.values().stream().allMatch(count -> count == 0)) {
                operations.clear();
            } else {
                operations.replaceAll((_, _) -> 0L);
            }
            second++;
        }
    }
}
