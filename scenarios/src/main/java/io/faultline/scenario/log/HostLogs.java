package io.faultline.scenario.log;

import io.faultline.kernel.Trace;
import io.faultline.model.history.DiskLoss;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.WholeFile;
import io.faultline.report.program.HostLine;
import io.faultline.report.program.HostLine.Origin;
import io.faultline.report.program.MergedLog;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes the logs of the simulated programs to `hosts/` in a run's results directory: `merged.log`
/// for all hosts and, per host, `start-N.stdout` and `start-N.stderr` for each start of the program
/// and `crash-N.txt` for the unsynced changes that each crash discarded. Entities may be numerous,
/// so they get these files only for the starts in which they log something.
public final class HostLogs implements Closeable {

    private final Path hostsDirectory;
    private final boolean skipsSilentStarts;
    private final LogFile mergedLog;
    private final Map<String, Start> currentStarts = new TreeMap<>();

    private record Start(int startNumber, LogFile stdout, LogFile stderr) {}

    private HostLogs(Path hostsDirectory, boolean skipsSilentStarts) throws IOException {
        this.skipsSilentStarts = skipsSilentStarts;
        this.hostsDirectory = Files.createDirectories(hostsDirectory);
        mergedLog = new LogFile(hostsDirectory.resolve("merged.log"));
    }

    /// Writes the logs. A run without real programs has no logs.
    ///
    /// @return the `hosts` directory
    public static Path write(Trace trace, List<DiskLoss> losses, boolean isOfEntities, Path results)
            throws IOException {
        var hosts = results.resolve("hosts");

        if (!trace.has(ProgramStarted.class) && !trace.has(Printed.class)) {
            return hosts;
        }
        try (var logs = new HostLogs(hosts, isOfEntities)) {
            MergedLog.forEachLine(trace, logs::appendLine);
            for (var loss : losses) {
                var name = "crash-" + loss.crash() + ".txt";
                WholeFile.write(
                        logs.createHostDirectory(loss.host()).resolve(name),
                        describeDiskLoss(loss));
            }
            logs.finishAllFiles();
        }
        return hosts;
    }

    /// Creates a host's directory, escaping the name to a single path element. Only adapters can
    /// have names that need escaping.
    private Path createHostDirectory(String host) throws IOException {
        var dot = "%" + HexFormat.of().withUpperCase().toHexDigits((byte) '.');
        var name = URLEncoder.encode(host, StandardCharsets.UTF_8).replace(".", dot);
        return Files.createDirectories(hostsDirectory.resolve(name));
    }

    private void appendLine(HostLine line) {
        try {
            mergedLog.appendLine(line.toString());
            if (skipsSilentStarts && line.origin() == Origin.EVENT) {
                return;
            }
            var start = line.start() == 0 ? null : openLogsOfStart(line.host(), line.start());
            if (line.origin() != Origin.EVENT) {
                var file = line.origin() == Origin.STDERR ? start.stderr : start.stdout;
                file.appendLine(HostLine.formatTimestamp(line.time()) + " " + line.text());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Start openLogsOfStart(String host, int number) throws IOException {
        var start = currentStarts.get(host);
        if (start != null && start.startNumber == number) {
            return start;
        }
        if (start != null) {
            start.stdout.closeAndRename();
            start.stderr.closeAndRename();
        }
        var directory = createHostDirectory(host);
        start =
                new Start(
                        number,
                        new LogFile(directory.resolve("start-" + number + ".stdout")),
                        new LogFile(directory.resolve("start-" + number + ".stderr")));
        currentStarts.put(host, start);
        return start;
    }

    private void finishAllFiles() throws IOException {
        for (var start : currentStarts.values()) {
            start.stdout.closeAndRename();
            start.stderr.closeAndRename();
        }
        mergedLog.closeAndRename();
    }

    @Override
    public void close() throws IOException {
        for (var start : currentStarts.values()) {
            start.stdout.close();
            start.stderr.close();
        }
        mergedLog.close();
    }

    /// Lists the unsynced changes that a crash discarded, as the text of `crash-N.txt`.
    public static String describeDiskLoss(DiskLoss loss) {
        long count = loss.changes().size() + loss.omitted();
        var text = new StringBuilder();
        text.append(
                "%s lost power at %s (crash %s), which discarded %s\n"
                        .formatted(
                                loss.host(),
                                loss.time(),
                                loss.crash(),
                                count == 0 ? "nothing" : Quantity.count(count, "unsynced change")));
        for (var change : loss.changes()) {
            text.append(
                    change.madeAt().map(HostLine::formatTimestamp).orElse("%15s".formatted("-")));
            text.append(' ').append(Printable.sanitize(change.toString())).append('\n');
        }
        if (loss.omitted() > 0) {
            text.append(
                    "not listed: %s; the first and the last of each file are\n"
                            .formatted(Quantity.count(loss.omitted(), "change")));
        }
        return text.toString();
    }
}
