package io.faultline.scenario.compare;

import io.faultline.report.html.SynchronizedTimelines;
import io.faultline.scenario.campaign.Fields;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The timeline of an earlier run, parsed from the data embedded in its `report.html`. It lets a
/// comparison show both timelines and find their first divergence without rerunning anything.
///
/// @param embeddedData the embedded timeline data
/// @param endNanos the end of the run, in nanoseconds
/// @param events the events, in order
/// @param barsByShard the timeline bars of each shard that has its own row
/// @param truncatedPatterns the event patterns that were too frequent for the report to list in
///   full, with `…` for their numbers
record StoredTimeline(
        String embeddedData,
        long endNanos,
        List<Event> events,
        Map<String, Object> barsByShard,
        Set<String> truncatedPatterns) {

    private static final String REPORT_FILE = "report.html";
    private static final int EVENT_LOG_RADIX = 36;

    /// Fields of an event before its numbers: index, time, sentence, actor, cause.
    private static final int FIXED_FIELD_COUNT = 5;

    private static final char NUMBER_PLACEHOLDER = '\u0001';

    /// One event of the report.
    ///
    /// @param traceIndex the index of its trace entry
    /// @param textWithoutNumbers its text with `…` for numbers
    record Event(
            long traceIndex, long timeNanos, String text, String textWithoutNumbers, String actor) {

        boolean matches(Event other) {
            return timeNanos == other.timeNanos
                    && text.equals(other.text)
                    && actor.equals(other.actor);
        }
    }

    /// Reads the report of a result; empty if the report is missing or has no timeline.
    ///
    /// @param results a results directory, or a file in it
    static Optional<StoredTimeline> fromResults(Path results) {
        var page =
                (Files.isDirectory(results)
                        ? results.resolve(REPORT_FILE)
                        : results.resolveSibling(REPORT_FILE));
        try {
            return Files.exists(page)
                    ? SynchronizedTimelines.extractData(
                                    Files.readString(page, StandardCharsets.UTF_8))
                            .map(StoredTimeline::read)
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException | ClassCastException _) {
            return Optional.empty(); // Not a Faultline report, or damaged.
        }
    }

    static StoredTimeline read(String data) {
        var fields = Fields.read(data);
        var told = fields.fields("events");
        var sentences = told.list("sentences");
        var actors = told.list("actors");
        var events = new ArrayList<Event>();
        long index = 0;
        long time = 0;
        for (var line : told.text("log").lines().toList()) {
            var parts = line.split(" ");
            index += Long.parseLong(parts[0], EVENT_LOG_RADIX);
            time += Long.parseLong(parts[1], EVENT_LOG_RADIX);
            var sentence =
                    (String) sentences.get(2 * Integer.parseInt(parts[2], EVENT_LOG_RADIX) + 1);
            var actor = (String) actors.get(Integer.parseInt(parts[3], EVENT_LOG_RADIX));
            events.add(
                    new Event(
                            index,
                            time,
                            fillInNumbers(sentence, parts),
                            sentence.replace(NUMBER_PLACEHOLDER, '…'),
                            actor));
        }
        var leftOut = new HashSet<String>();
        told.list("leftOut").stream()
                .filter(String.class::isInstance)
                .forEach(it -> leftOut.add((String) it));
        var partitions = new LinkedHashMap<String, Object>();
        for (var row : fields.objects("rows")) {
            if (!row.has("size")) {
                partitions.put(row.text("name"), row.list("bars"));
            }
        }
        return new StoredTimeline(data, fields.number("end"), events, partitions, leftOut);
    }

    private static String fillInNumbers(String sentence, String... parts) {
        var text = new StringBuilder();
        int next = FIXED_FIELD_COUNT;
        for (int i = 0; i < sentence.length(); i++) {
            if (sentence.charAt(i) == NUMBER_PLACEHOLDER) {
                text.append(parts[next++]);
            } else {
                text.append(sentence.charAt(i));
            }
        }
        return text.toString();
    }
}
