package io.faultline.scenario.index;

import io.faultline.report.Conclusion.Status;
import io.faultline.report.json.Json;
import io.faultline.report.text.Launcher;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One row of the [ResultsIndex]: a directory with the results of a run, search or other command.
/// Its verdict is read from the first few kilobytes of the result file.
///
/// @param directory the results directory
/// @param kind the command that produced the results
/// @param lastModified when the result file was last written
record IndexEntry(Path directory, Kind kind, FileTime lastModified) {

    /// The number of bytes read from a result file. The file may be large, and all needed fields
    /// are at its beginning.
    private static final int HEAD_BYTES = 4096;

    /// The kinds of results.
    enum Kind {
        RUN("result.json", "report.html"),
        SEARCH("summary.json", "summary.html"),
        SWEEP("sweep.json", "sweep.html"),
        TUNE("tune.json", "tune.html"),
        ESTIMATE("ascents.ndjson", "estimate.html"),
        SHRINK("shrunk.txt", "shrunk.html"),
        EXPLANATION("explain.json", "explain.html"),
        /// A search or a sweep that is still running, or was killed.
        UNFINISHED("runs.ndjson", "");

        private final String resultFile;
        private final String reportFile;

        /// @param resultFile the file that identifies this kind of results
        /// @param reportFile the HTML report to link to
        Kind(String resultFile, String reportFile) {
            this.resultFile = resultFile;
            this.reportFile = reportFile;
        }

        /// The kind of results in a directory with these files.
        static Optional<Kind> of(Set<String> files) {
            return List.of(values()).stream()
                    .filter(kind -> files.contains(kind.resultFile))
                    .findFirst();
        }
    }

    /// The summary that the index shows.
    ///
    /// @param verdictStyle `held`, `violated`, `inconclusive` or `neutral`
    /// @param scenario the name of the scenario
    /// @param details what was varied, violated and chosen
    /// @param overrides the values of `--set` that all runs have in common
    record Outcome(
            String verdictStyle,
            String verdict,
            String scenario,
            String seeds,
            List<String> details,
            List<String> overrides) {
        Outcome(
                String verdictStyle,
                String verdict,
                String scenario,
                String seeds,
                String details) {
            this(
                    verdictStyle,
                    verdict,
                    scenario,
                    seeds,
                    details.isEmpty() ? List.of() : List.of(details),
                    List.of());
        }
    }

    static IndexEntry of(Path folder, Kind kind) throws IOException {
        return new IndexEntry(
                folder, kind, Files.getLastModifiedTime(folder.resolve(kind.resultFile)));
    }

    /// The file to link to: the HTML report, or the result file if there is none, as with earlier
    /// versions. Unfinished results link to the report of their search, sweep or tuning.
    Path linkTarget() {
        return (kind == Kind.UNFINISHED
                        ? Stream.of(Kind.SEARCH, Kind.SWEEP, Kind.TUNE)
                        : Stream.of(kind))
                .map(it -> directory.resolve(it.reportFile))
                .filter(Files::exists)
                .findFirst()
                .orElse(directory.resolve(kind.resultFile));
    }

    /// Reads the summary. A file that cannot be parsed is reported as damaged.
    Outcome readOutcome() throws IOException {
        if (kind == Kind.UNFINISHED) {
            return new Outcome(
                    "inconclusive",
                    "unfinished",
                    "",
                    "",
                    "still running, or can be continued with --resume");
        }
        var head = readHead();
        if (kind == Kind.ESTIMATE) {
            return new Outcome(
                    "neutral",
                    "estimate",
                    "",
                    "",
                    flattenJson(head.split("\n", 2)[0]).getOrDefault("event", ""));
        }
        if (kind == Kind.SHRINK) {
            var lines = head.lines().toList();
            var about = lines.isEmpty() ? new String[] {""} : lines.getFirst().split(", seed ");
            return about.length < 2 || lines.size() < 2
                    ? damagedOutcome()
                    : new Outcome("neutral", "shrunk", about[0], about[1], lines.get(1));
        }
        var fields = flattenJson(head);
        if (!fields.containsKey("scenario")) {
            return damagedOutcome();
        }
        var scenario = fields.get("scenario");
        var seed = fields.getOrDefault("seedText", "");
        var seeds = fields.getOrDefault("seeds", "");
        var outcome = readOutcome(fields, scenario, seed, seeds);
        var details = new ArrayList<>(outcome.details);
        for (var name : List.of("varied", "violated", "chosen")) {
            if (fields.containsKey(name)) {
                details.add(name + ": " + fields.get(name));
            }
        }
        return new Outcome(
                outcome.verdictStyle,
                outcome.verdict,
                scenario,
                outcome.seeds,
                details,
                overrides(fields));
    }

    private List<String> overrides(Map<String, String> fields) {
        if (kind == Kind.SWEEP || kind == Kind.TUNE) {
            return Stream.ofNullable(fields.get("set")).toList();
        }
        // A search of an earlier release has a command only for each of its failures.
        var commands =
                fields.getOrDefault(
                        "replay",
                        fields.getOrDefault(
                                "groups.replay", fields.getOrDefault("found.replay", "")));
        return Launcher.settingsIn(commands.split(", \\./")[0]);
    }

    /// The file of the page, whether or not it exists.
    Path page() {
        if (kind != Kind.UNFINISHED) {
            return directory.resolve(kind.reportFile);
        }
        return directory.resolve(
                Files.exists(directory.resolve("plan.ndjson"))
                        ? Kind.SWEEP.reportFile
                        : Kind.SEARCH.reportFile);
    }

    Path resultFile() {
        return directory.resolve(kind.resultFile);
    }

    private Outcome readOutcome(
            Map<String, String> fields, String scenario, String seed, String seeds) {
        return switch (kind) {
            case RUN -> {
                var verdict = fields.getOrDefault("verdict", "");
                var grave = fields.getOrDefault("grave", "");
                var status = statusOfRun(verdict, fields.getOrDefault("exitCode", ""));
                yield Set.of("held", "violated", "inconclusive").contains(verdict)
                        ? new Outcome(
                                status.map(IndexEntry::styleOf).orElse(verdict),
                                status.map(Status::word).orElse(verdict),
                                scenario,
                                seed,
                                grave.isEmpty() ? "" : "severe findings at the end: " + grave)
                        : damagedOutcome();
            }
            case SEARCH -> searchOutcome(fields, scenario, seeds);
            case TUNE, SWEEP -> {
                boolean isViolated = fields.containsKey("violated");
                var finished =
                        kind == Kind.TUNE
                                ? fields.getOrDefault("verdict", "")
                                : isViolated ? "violations" : "complete";
                yield storedStatus(fields)
                        .map(it -> new Outcome(styleOf(it), it.word(), scenario, seeds, ""))
                        .orElseGet(() ->
                                new Outcome(
                                        isViolated ? "violated" : "neutral",
                                        finished,
                                        scenario,
                                        seeds,
                                        ""));
            }
            default ->
                    new Outcome(
                            "neutral",
                            "explained",
                            scenario,
                            seed,
                            fields.getOrDefault("explained", ""));
        };
    }

    private static Outcome searchOutcome(
            Map<String, String> fields, String scenario, String seeds) {
        var failed = fields.getOrDefault("runs.failed", "0");
        var counts = failed + " of " + fields.getOrDefault("runs.all", "0") + " runs failed";
        boolean hasFailures = !failed.equals("0");
        var earlier = "0".equals(fields.get("exitCode")) ? Status.CLEAN : Status.INCONCLUSIVE;
        var status = storedStatus(fields).orElse(hasFailures ? Status.FAILURES : earlier);
        if (status == Status.INCONCLUSIVE) {
            counts += ", %s inconclusive".formatted(fields.getOrDefault("runs.inconclusive", "0"));
        }
        return new Outcome(
                hasFailures ? "violated" : styleOf(status), status.word(), scenario, seeds, counts);
    }

    /// The status of a campaign. Earlier releases stored only whether it was interrupted.
    private static Optional<Status> storedStatus(Map<String, String> fields) {
        var word = "interrupted".equals(fields.get("ended")) ? "interrupted" : fields.get("status");
        return Stream.of(Status.values()).filter(it -> it.word().equals(word)).findFirst();
    }

    /// The status of a run, if it is not its verdict.
    private static Optional<Status> statusOfRun(String verdict, String exitCode) {
        return switch (exitCode) {
            case "0" -> "held".equals(verdict) ? Optional.empty() : Optional.of(Status.VACUOUS);
            case "70", "74" -> Optional.of(Status.ERROR);
            case "130" -> Optional.of(Status.INTERRUPTED);
            default -> Optional.empty();
        };
    }

    private static String styleOf(Status status) {
        return status.tone().name().toLowerCase(Locale.ROOT);
    }

    private static Outcome damagedOutcome() {
        return new Outcome("inconclusive", "damaged", "", "", "the results file cannot be read");
    }

    private String readHead() throws IOException {
        try (var in = Files.newInputStream(directory.resolve(kind.resultFile))) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
        }
    }

    /// Flattens possibly truncated JSON into dotted paths such as `runs.failed`. The items of an
    /// array are joined with commas.
    private static Map<String, String> flattenJson(String text) {
        var fields = new LinkedHashMap<String, String>();
        var names = new ArrayDeque<String>();
        try (var parser = Json.parser(text.getBytes(StandardCharsets.UTF_8))) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT || token == JsonToken.START_ARRAY) {
                    names.addLast("");
                } else if (token == JsonToken.END_OBJECT || token == JsonToken.END_ARRAY) {
                    names.removeLast();
                } else if (token == JsonToken.PROPERTY_NAME) {
                    names.removeLast();
                    names.addLast(parser.currentName());
                } else {
                    fields.merge(
                            names.stream()
                                    .filter(it -> !it.isEmpty())
                                    .collect(Collectors.joining(".")),
                            parser.getString(),
                            (one, other) -> one + ", " + other);
                }
            }
        } catch (JacksonException _) {
            // The text is truncated.
        }
        return fields;
    }
}
