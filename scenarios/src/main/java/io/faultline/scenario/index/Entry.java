package io.faultline.scenario.index;

import io.faultline.report.json.Json;
import io.faultline.report.text.ShellWords;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Results in a folder, as a list of many shows them.
///
/// @param folder where they are
/// @param kind of what they are
/// @param time when their last file was written
record Entry(Path folder, Kind kind, FileTime time) {

    /// What is read of a file of results. All that is needed stands at its beginning, and the file
    /// may be large.
    private static final int HEAD = 4096;

    /// What results may be of.
    enum Kind {
        RUN("result.json", "report.html"),
        SEARCH("summary.json", "summary.html"),
        SWEEP("sweep.json", "sweep.html"),
        TUNE("tune.json", "tune.html"),
        SHRINK("shrunk.txt", "shrunk.html"),
        EXPLANATION("explain.json", "explain.html"),
        /// A search or a sweep that goes on, or was killed.
        UNFINISHED("runs.ndjson", "");

        private final String file;
        private final String page;

        /// @param file by which they are known
        /// @param page what is opened
        Kind(String file, String page) {
            this.file = file;
            this.page = page;
        }

        /// Of what the results in a folder with these files are.
        static Optional<Kind> of(Set<String> files) {
            return List.of(values()).stream().filter(kind -> files.contains(kind.file)).findFirst();
        }
    }

    /// What came of it.
    ///
    /// @param tone `held`, `violated`, `inconclusive` or `neutral`
    /// @param word the verdict
    /// @param scenario the name of the scenario
    /// @param seeds which seeds
    /// @param remark what else there is to say
    /// @param sets what `--set` had changed in the scenario, as far as its runs have it in common
    record Outcome(
            String tone,
            String word,
            String scenario,
            String seeds,
            String remark,
            List<String> sets) {

        Outcome(String tone, String word, String scenario, String seeds, String remark) {
            this(tone, word, scenario, seeds, remark, List.of());
        }

        private Outcome with(List<String> sets) {
            return new Outcome(tone, word, scenario, seeds, remark, sets);
        }
    }

    static Entry of(Path folder, Kind kind) throws IOException {
        return new Entry(folder, kind, Files.getLastModifiedTime(folder.resolve(kind.file)));
    }

    /// What is opened to see it. Results of an earlier version may have no page. What is unfinished
    /// has that which it will have in the end.
    Path page() {
        return (kind == Kind.UNFINISHED
                        ? Stream.of(Kind.SEARCH, Kind.SWEEP, Kind.TUNE)
                        : Stream.of(kind))
                .map(it -> folder.resolve(it.page))
                .filter(Files::exists)
                .findFirst()
                .orElse(folder.resolve(kind.file));
    }

    /// What came of it; of files that cannot be read, that they are damaged.
    Outcome outcome() throws IOException {
        if (kind == Kind.UNFINISHED) {
            return new Outcome(
                    "inconclusive",
                    "unfinished",
                    "",
                    "",
                    "still running, or can be continued with --resume");
        }
        var head = head();
        if (kind == Kind.SHRINK) {
            var lines = head.lines().toList();
            var about = lines.isEmpty() ? new String[] {""} : lines.getFirst().split(", seed ");
            return about.length < 2 || lines.size() < 2
                    ? damaged()
                    : new Outcome("neutral", "shrunk", about[0], about[1], lines.get(1));
        }
        var fields = fields(head);
        if (!fields.containsKey("scenario")) {
            return damaged();
        }
        var scenario = fields.get("scenario");
        var seed = fields.getOrDefault("seedText", "");
        var seeds = fields.getOrDefault("seeds", "");
        var outcome = outcome(fields, scenario, seed, seeds);
        return switch (kind) {
            case RUN, EXPLANATION -> outcome.with(sets(fields.getOrDefault("replay", "")));
            case SEARCH ->
                    outcome.with(
                            sets(
                                    fields.getOrDefault(
                                            "groups.replay",
                                            fields.getOrDefault("found.replay", ""))));
            default -> outcome;
        };
    }

    /// The values of `--set` in the first of the commands that repeat runs.
    private static List<String> sets(String commands) {
        var words = ShellWords.of(commands.split(", \\./")[0]);
        return IntStream.range(1, words.size())
                .filter(i -> words.get(i - 1).equals("--set"))
                .mapToObj(words::get)
                .toList();
    }

    private Outcome outcome(
            Map<String, String> fields, String scenario, String seed, String seeds) {
        return switch (kind) {
            case RUN -> {
                var verdict = fields.getOrDefault("verdict", "");
                var grave = fields.getOrDefault("grave", "");
                yield Set.of("held", "violated", "inconclusive").contains(verdict)
                        ? new Outcome(
                                verdict,
                                verdict,
                                scenario,
                                seed,
                                grave.isEmpty() ? "" : "severe findings at the end: " + grave)
                        : damaged();
            }
            case SEARCH -> search(fields, scenario, seeds);
            case TUNE ->
                    new Outcome(
                            "interrupted".equals(fields.get("ended")) ? "inconclusive" : "neutral",
                            fields.getOrDefault("verdict", ""),
                            scenario,
                            seeds,
                            "");
            case SWEEP -> {
                boolean isOver = "all".equals(fields.get("ended"));
                yield new Outcome(
                        isOver ? "neutral" : "inconclusive",
                        isOver ? "complete" : "interrupted",
                        scenario,
                        seeds,
                        "");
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

    private static Outcome search(Map<String, String> fields, String scenario, String seeds) {
        var failed = fields.getOrDefault("runs.failed", "0");
        var counts = failed + " of " + fields.getOrDefault("runs.all", "0") + " runs failed";
        if (!failed.equals("0")) {
            return new Outcome("violated", "failures", scenario, seeds, counts);
        }
        if ("interrupted".equals(fields.get("ended"))) {
            return new Outcome("inconclusive", "interrupted", scenario, seeds, counts);
        }
        return "0".equals(fields.get("exitCode"))
                ? new Outcome("held", "clean", scenario, seeds, counts)
                : new Outcome(
                        "inconclusive",
                        "inconclusive",
                        scenario,
                        seeds,
                        "%s, %s inconclusive"
                                .formatted(counts, fields.getOrDefault("runs.inconclusive", "0")));
    }

    private static Outcome damaged() {
        return new Outcome("inconclusive", "damaged", "", "", "the results file cannot be read");
    }

    private String head() throws IOException {
        try (var in = Files.newInputStream(folder.resolve(kind.file))) {
            return new String(in.readNBytes(HEAD), StandardCharsets.UTF_8);
        }
    }

    /// The fields of an object and of those in it, as far as the text goes: `runs.failed`. The
    /// texts of a list are one, with commas between them.
    private static Map<String, String> fields(String text) {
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
                            String.join(".", names).replaceFirst("\\.$", ""),
                            parser.getString(),
                            (one, other) -> one + ", " + other);
                }
            }
        } catch (JacksonException _) {
            // The text ends in the middle.
        }
        return fields;
    }
}
