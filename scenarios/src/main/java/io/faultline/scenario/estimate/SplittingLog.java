package io.faultline.scenario.estimate;

import io.faultline.model.Require;
import io.faultline.report.WholeFile;
import io.faultline.report.json.JsonObject;
import io.faultline.report.text.ShellWords;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.DirectoryLock;
import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.campaign.PlanNormalizer;
import io.faultline.scenario.campaign.ResultFiles;
import io.faultline.scenario.campaign.VersionStamp;
import io.faultline.scenario.estimate.RareEventEstimate.Step;
import io.faultline.scenario.parse.ScenarioWriter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The append-only log from which an interrupted rare-event [RareEventEstimate] resumes. Each line
/// holds the result of one ascent, which is one independent repetition of multilevel splitting. An
/// ascent depends only on its seed, so the order of completion does not matter.
///
/// The first line holds the estimate's settings, and a last line marks completion. Thread-safe.
public final class SplittingLog implements AutoCloseable {

    private static final String FILE_NAME = "ascents.ndjson";
    private static final String COMPLETION_MARKER = "{\"complete\":true}";
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final DirectoryLock directoryLock;
    private final Path file;
    private final FileChannel channel;
    private final Map<Long, List<Step>> resultsBySeed =
            new HashMap<>(); // its order does not matter
    private long lastFsyncNanos = System.nanoTime();

    private SplittingLog(DirectoryLock directoryLock, Path file, FileChannel channel) {
        this.directoryLock = directoryLock;
        this.file = file;
        this.channel = channel;
    }

    /// Starts a log in a directory. A completed estimate there is moved aside.
    ///
    /// @param version the Faultline version
    /// @param moved is told where the earlier estimate is now
    /// @throws IllegalArgumentException if the directory has an unfinished estimate
    /// @throws DirectoryLock.InUse if another command is using the directory
    public static SplittingLog begin(
            Path folder,
            Scenario scenario,
            RareEvent peril,
            int runs,
            String version,
            Consumer<Path> moved)
            throws IOException {
        return lockAndOpen(
                folder,
                file -> {
                    makeWay(folder, moved);
                    return new VersionStamp(List.of(version))
                                    .applyTo(formatPlanLine(scenario, peril, runs))
                            + "\n";
                });
    }

    /// Reopens the log of an interrupted estimate.
    ///
    /// @param version the Faultline version
    /// @throws IllegalArgumentException if there is no estimate, or its settings differ
    /// @throws DirectoryLock.InUse if another command is using the directory
    public static SplittingLog resume(
            Path folder, Scenario scenario, RareEvent peril, int runs, String version)
            throws IOException {
        readVersionStamp(folder);
        var ours = new VersionStamp(List.of(version));
        return lockAndOpen(
                folder,
                file -> resumableContent(file, formatPlanLine(scenario, peril, runs), ours));
    }

    /// The page of the estimate in a directory, which is only read.
    public static EstimatePage pageOf(Path folder) throws IOException {
        var file = folder.resolve(FILE_NAME);
        var text = Files.readString(file);
        var whole = text.substring(0, text.lastIndexOf('\n') + 1);
        var plan = Fields.read(text.lines().findFirst().orElse(""));
        var scenario =
                new ScenarioParser(Judge.VOCABULARY)
                        .parse(new Source(file.toString(), plan.text("scenario")), Map.of());
        var results =
                List.copyOf(
                        new TreeMap<>(
                                        resultsBySeed(
                                                file, whole.replace(COMPLETION_MARKER + "\n", "")))
                                .values());
        var estimate =
                RareEventEstimate.partialEstimate(
                        RareEvent.of(plan.text("event"), scenario),
                        results,
                        plan.number("runs") == 0);
        return new EstimatePage(
                scenario.name(),
                estimate,
                whole.endsWith(COMPLETION_MARKER + "\n") && estimate.isPresent(),
                "",
                VersionStamp.in(text).describe());
    }

    /// The versions of Faultline that produced the estimate in a directory.
    ///
    /// @throws IllegalArgumentException if there is no estimate
    public static VersionStamp readVersionStamp(Path folder) throws IOException {
        var file = folder.resolve(FILE_NAME);
        Require.that(Files.exists(file), "no estimate found in %s", folder);
        try (var lines = Files.lines(file)) {
            return VersionStamp.in(lines.findFirst().orElse(""));
        }
    }

    /// Computes the initial content of the log, which replaces the existing file.
    @FunctionalInterface
    private interface Beginning {
        String initialContent(Path file) throws IOException;
    }

    /// Locks the directory, and only then reads, rewrites and opens the log.
    private static SplittingLog lockAndOpen(Path folder, Beginning beginning) throws IOException {
        var lock = DirectoryLock.acquire(folder);
        try {
            var file = folder.resolve(FILE_NAME);
            var text = beginning.initialContent(file);
            var known = resultsBySeed(file, text);
            WholeFile.write(file, text);
            var ascents =
                    new SplittingLog(lock, file, FileChannel.open(file, StandardOpenOption.APPEND));
            ascents.resultsBySeed.putAll(known);
            return ascents;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static void makeWay(Path folder, Consumer<Path> moved) throws IOException {
        ResultFiles.ESTIMATE.check(folder);
        var file = folder.resolve(FILE_NAME);
        var lines = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
        if (lines.size() <= 1) {
            ResultFiles.ESTIMATE.clear(folder);
        } else if (lines.getLast().equals(COMPLETION_MARKER)) {
            moved.accept(ResultFiles.ESTIMATE.moveAside(folder));
        } else {
            throw new IllegalArgumentException(
                    ("%s contains an unfinished estimate; continue with --resume %s, or choose"
                                    + " another directory with --out")
                            .formatted(folder, ShellWords.quoted(folder.toString())));
        }
    }

    /// The content of the log without its completion marker or a torn last line.
    private static String resumableContent(Path file, String plan, VersionStamp version)
            throws IOException {
        var text = Files.readString(file);
        var whole = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        if (whole.isEmpty() || !isSamePlan(whole.getFirst(), plan)) {
            throw new IllegalArgumentException(
                    "the estimate in %s has different settings: the scenario, --set, --event, --runs and --plain must be the same; only --repeat may change"
                            .formatted(file.getParent()));
        }
        var all = VersionStamp.in(whole.getFirst()).union(version);
        return Stream.concat(Stream.of(all.applyTo(plan)), whole.stream().skip(1))
                .filter(line -> !line.equals(COMPLETION_MARKER))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /// Whether the settings are the same, ignoring the version that wrote them.
    private static boolean isSamePlan(String there, String plan) {
        try {
            return PlanNormalizer.normalizeSweep(VersionStamp.removeFrom(there))
                    .equals(PlanNormalizer.normalizeSweep(plan));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Map<Long, List<Step>> resultsBySeed(Path file, String text) {
        var known = new HashMap<Long, List<Step>>();
        text.lines()
                .skip(1)
                .forEach(line -> {
                    try {
                        var ascent = Fields.read(line);
                        var steps = ascent.objects("steps").stream().map(it -> it.as(Step.class));
                        known.put(ascent.number("seed"), steps.toList());
                    } catch (IllegalArgumentException e) {
                        throw new DamagedResults(file, e.getMessage());
                    }
                });
        return known;
    }

    /// @param runs the number of runs per level; 0 for plain Monte Carlo
    private static String formatPlanLine(Scenario scenario, RareEvent peril, int runs) {
        return new JsonObject()
                .with("schemaVersion", 1)
                .with("event", peril.name())
                .with("runs", runs)
                .with("scenario", ScenarioWriter.write(scenario))
                .toCompactJson();
    }

    /// The logged result of the ascent with a seed.
    synchronized Optional<List<Step>> resultFor(long seed) {
        return Optional.ofNullable(resultsBySeed.get(seed));
    }

    /// All logged ascents, in seed order.
    synchronized List<List<Step>> allResults() {
        return resultsBySeed.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /// Logs a finished ascent.
    synchronized void appendAscent(long seed, List<Step> steps) {
        resultsBySeed.put(seed, steps);
        appendLine(new JsonObject().with("seed", seed).with("steps", steps).toCompactJson());
    }

    /// Marks the estimate as complete.
    public void markComplete() {
        appendLine(COMPLETION_MARKER);
    }

    private synchronized void appendLine(String line) {
        try {
            var bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            if (System.nanoTime() - lastFsyncNanos >= NANOS_PER_SECOND) {
                channel.force(false);
                lastFsyncNanos = System.nanoTime();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(WholeFile.unwritten(file, e));
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try (directoryLock;
                channel) {
            channel.force(false);
        } catch (IOException e) {
            throw WholeFile.unwritten(file, e);
        }
    }
}
