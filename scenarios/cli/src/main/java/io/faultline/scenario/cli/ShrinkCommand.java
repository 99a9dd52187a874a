package io.faultline.scenario.cli;

import io.faultline.report.text.Launcher;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Run;
import io.faultline.scenario.campaign.DirectoryLock;
import io.faultline.scenario.campaign.ResultFiles;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.shrink.Shrink;
import io.faultline.scenario.shrink.ShrinkReport;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// `faultline shrink`: the smallest scenario in which the same goes wrong.
@Command(
        name = "shrink",
        description = {
            "Finds the smallest scenario with the same failure, and writes it as a scenario file"
                + " and as a test. SCENARIO may also be the results directory of a run or search,"
                + " or a result.json.",
            "The exit code is 0 on success, 2 if the run held, and 5 if it diverges"
                    + " from a run that this version recorded."
        })
final class ShrinkCommand extends Subcommand {

    @Mixin private RunSource source;
    @Mixin private CheckOption check;
    @Mixin private Jobs jobs;
    @Mixin private ProgressOptions progress;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "2m",
            description =
                    "Starts no run after this time, and keeps the best result so far. Default: 2m.",
            converter = OptionConverters.TimeBudget.class)
    private Duration budget;

    @Option(
            names = "--keep",
            paramLabel = "PATH",
            description =
                    "Keeps this part of the scenario unchanged, such as protocol.actors; may be"
                            + " repeated.")
    private List<String> left = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "The output directory. Default: out/SCENARIO/shrunk, numbered if it exists.")
    private Path folder;

    @Option(names = "--json", description = "Prints one JSON object.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        long start = System.nanoTime();
        var meant = source.read();

        var err = stderr();
        var first = Run.of(meant.scenario(), meant.command(), Version.text());
        if (meant.isLost(first, err)) {
            return Exit.NOT_REPEATABLE;
        }
        if (Signature.of(first).isClean()) {
            err.println(
                    "faultline: nothing to shrink: no violation in %s".formatted(meant.command()));
            return Exit.NOTHING;
        }
        var kept = check.in(first.result().verdict());
        var results =
                folder == null ? Results.newFolder(meant.scenario().name(), "shrunk") : folder;
        if (Files.exists(results.resolve("result.json"))) {
            throw new UsageException(
                    results
                            + " contains the results of a single run; choose another directory with"
                            + " --out");
        }
        Results.prepare(results);
        ResultFiles.SHRINK.check(results);

        var engine = jobs.engine();
        var runs = new AtomicInteger();
        try (var _ = DirectoryLock.acquire(results);
                var ticker =
                        new Ticker(
                                err,
                                progress.progressStyle(),
                                () -> HowFar.ofRuns("shrink", runs.get()),
                                engine::interrupt)) {
            var shrunk =
                    Shrink.of(
                            meant.scenario(),
                            first,
                            kept,
                            engine,
                            engine.threads(),
                            left,
                            () -> {
                                runs.incrementAndGet();
                                return System.nanoTime() - start >= budget.toNanos();
                            });
            var report = new ShrinkReport(shrunk.orElseThrow());
            ResultFiles.SHRINK.clear(results);
            var file = report.write(results, meant.command());
            Results.list(results, meant.directory(), err);
            ticker.silence();
            boolean isInterrupted = ticker.isInterrupted();
            printNow(
                    json
                            ? report.json()
                            : Exit.prefixIfInterrupted(isInterrupted)
                                    + Launcher.rewriteReproduceLines(
                                            Path.of(""), text(report, file)));

            progress.printHint("results: " + file.resolveSibling("shrunk.html"));
            report.shrunk()
                    .script()
                    .ifPresent(it ->
                            progress.printHint(
                                    "directed test, %s: %s"
                                            .formatted(
                                                    Quantity.count(it.calls().size(), "step"),
                                                    file.resolveSibling(
                                                            report.testName() + ".java"))));
            var rules = meant.scenario().system().shrinkRules();
            if (rules.showsMessages()) {
                progress.printHint("sequence diagram: " + file.resolveSibling("report.html"));
            }
            if (rules.keepsSystem() && first.failure().isEmpty()) {
                progress.suggestCommand(
                        "explain",
                        source.arguments(file) + Shrink.argumentsFor(report.shrunk().check()));
            }
            return isInterrupted ? Exit.INTERRUPTED : Exit.OK;
        } catch (IllegalArgumentException e) {
            throw new UsageException("--keep: " + e.getMessage());
        }
    }

    private String text(ShrinkReport report, Path file) {
        return "%s\n%s\nreproduce: ./faultline run %s\n"
                .formatted(report.text(), report.yaml(), source.arguments(file));
    }
}
