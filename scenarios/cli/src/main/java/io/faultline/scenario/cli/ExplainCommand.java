package io.faultline.scenario.cli;

import io.faultline.report.Result;
import io.faultline.report.WholeFile;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.ResultFiles;
import io.faultline.scenario.definition.Alteration;
import io.faultline.scenario.definition.StabilisationBound;
import io.faultline.scenario.explain.Advice;
import io.faultline.scenario.explain.ExplainPage;
import io.faultline.scenario.explain.ExplainReport;
import io.faultline.scenario.explain.Explanation;
import io.faultline.scenario.explain.HintExplanation;
import io.faultline.scenario.explain.ProgramExplanation;
import io.faultline.scenario.explain.RerunLimits;
import io.faultline.scenario.explain.Subject;
import io.faultline.scenario.explain.Trials;
import io.faultline.scenario.explain.Trials.Original;
import io.faultline.scenario.remedy.Remedies;
import io.faultline.scenario.remedy.RemedyBudget;
import io.faultline.scenario.remedy.RemedySearch;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// `faultline explain`: why a run ended as it did.
@Command(
        name = "explain",
        description = {
            "Explains a failed run: why it failed, and which changes of settings prevent that. Its"
                + " page also has the events that led to the failure, their causes and effects, and"
                + " the point of no return. SCENARIO may also be the results directory of a run or"
                + " search, or a result.json. Without it, the latest failure in out is explained.",
            "For programs, it shows the witness, the log lines that mention its value, and the"
                + " faults and warnings before it, from the stored result if there is one. It"
                + " reruns them with changes only if --remedies, --counterfactual, --no-return or"
                + " an option of these analyses is given.",
            "The exit code is 0 if a violation was explained, 2 if the run has no violation, and 5"
                + " if it diverges from a run that this version recorded. Without a violation, it"
                + " shows the hints, and the steps that entities keep repeating."
        },
        modelTransformer = ScenarioSource.OptionalName.class)
final class ExplainCommand extends Subcommand {

    private static final int FEWEST_LINES = 5;

    /// The options that request the analysis of causes or of the point of no return.
    private static final List<String> ANALYSES =
            List.of("--counterfactual", "--no-return", "--window", "--pairs", "--rolls");

    @Mixin private RunSource source;
    @Mixin private CheckOption check;
    @Mixin private Jobs jobs;
    @Mixin private ProgressOptions progress;

    @Option(
            names = "--remedies",
            description =
                    "Only looks for settings that prevent the failure. For programs, this tries the"
                            + " scenario's parameters in up to 40 runs.")
    private boolean remedies;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also prints the evidence and the analyses that the page has.")
    private boolean verbose;

    @Option(
            names = "--counterfactual",
            description =
                    "Analyses only causes and effects. For a model, both analyses run unless"
                            + " exactly one of --counterfactual and --no-return is given.")
    private boolean counterfactual;

    @Option(names = "--no-return", description = "Finds only the point of no return.")
    private boolean noReturn;

    @Option(
            names = "--window",
            paramLabel = "TIME",
            description =
                    "Failures of one shard in two runs count as the same failure if they are at"
                            + " most this far apart. Default: the time that the system may take to"
                            + " stabilise.",
            converter = OptionConverters.Length.class)
    private Duration window;

    @Option(
            names = "--pairs",
            paramLabel = "N",
            defaultValue = "1000",
            description =
                    "The maximum number of pairs of causes to try if no single cause is necessary."
                            + " Default: 1000.")
    private int pairs;

    @Option(
            names = "--rolls",
            paramLabel = "N",
            description =
                    "The number of reruns with different random numbers from each point in time."
                            + " Default: 40, or 10 for 1,000 shards or more.")
    private Integer rolls;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "2m",
            description =
                    "Starts no new runs after this time. Default: 2m, and a number of runs that"
                            + " falls with their size.",
            converter = OptionConverters.TimeBudget.class)
    private Duration budget;

    @Option(
            names = "--lines",
            paramLabel = "N",
            defaultValue = "25",
            description =
                    "The maximum number of lines in the causal chain, or in each list for programs."
                            + " Default: 25.")
    private int lines;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "The output directory. Default: out/SCENARIO/explained, numbered if it exists.")
    private Path folder;

    @Option(names = "--json", description = "Prints one JSON object.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        check();
        if (folder != null) {
            ResultFiles.EXPLANATION.check(folder);
        }
        source.defaultToLatestFailure();
        var meant = source.read();
        var err = stderr();
        boolean analyses = hasAnalysisOption() || hasOption("--budget") && !remedies;
        var stored =
                analyses || seeksRemedies(meant)
                        ? Optional.<ProgramExplanation>empty()
                        : stored(meant);
        if (stored.filter(it -> check.allows(it.evidence().getFirst().check())).isPresent()) {
            show(meant, stored.get(), Advice.NONE);
            return hint(meant);
        }
        var original = Original.of(meant.scenario(), Alteration.NONE);
        if (meant.isLost(original.run(), err)) {
            return Exit.NOT_REPEATABLE;
        }
        if (original.run().failure().isPresent()) {
            err.println(original.run().failure().get().getMessage());
            return Exit.INTERNAL;
        }
        var whole = original.run().result();
        var result = check.in(whole.verdict()).map(whole::narrowedTo).orElse(whole);
        var subject = Subject.of(meant.scenario(), result);
        if (subject.isEmpty()) {
            return explainWithoutViolation(meant, result);
        }
        var evidence =
                analyses
                        ? Optional.<ProgramExplanation>empty()
                        : ProgramExplanation.of(result.comparedWith(source.passingRuns()));
        Results.prepare(folder == null ? Results.folder(meant.scenario().name()) : folder);
        return explain(meant, original, result, subject.get(), evidence);
    }

    private int explainWithoutViolation(RunSource.Meant meant, Result result) throws IOException {
        var outage = ProgramExplanation.of(result).filter(ProgramExplanation::showsOutage);
        var remark = "nothing to explain";
        if (outage.isPresent()) {
            show(meant, outage.get(), Advice.of(result, Optional.empty()));
            remark = "the run is inconclusive";
        } else if (!result.verdict().hints().isEmpty()) {
            var hints = HintExplanation.of(result, meant.command());
            var text = hints.toText(lines);
            show(meant, text, text, hints.toJson(), hints.toHtml());
            remark = "the run has only hints";
        }
        stderr().println("faultline: " + remark + ": no violation in " + meant.command());
        return Exit.NOTHING;
    }

    private boolean hasAnalysisOption() {
        return ANALYSES.stream().anyMatch(this::hasOption);
    }

    private boolean isBrief() {
        return !verbose && !hasAnalysisOption() && !hasOption("--lines");
    }

    /// The runs of programs are expensive, so their remedies are an option.
    private boolean seeksRemedies(RunSource.Meant meant) {
        return remedies || RemedyBudget.isCheap(meant.scenario()) && !counterfactual && !noReturn;
    }

    /// The evidence in the results, if they record this run of this build.
    private static Optional<ProgramExplanation> stored(RunSource.Meant meant) throws IOException {
        if (meant.fingerprint().isEmpty() || meant.isRebuilt()) {
            return Optional.empty();
        }
        return ProgramExplanation.readFrom(
                meant.before().orElseThrow().scenario().resolveSibling("result.json"));
    }

    private int hint(RunSource.Meant meant) {
        progress.printHint(
                "To find which faults are necessary, add --counterfactual; it reruns the"
                        + " scenario.");
        if (!seeksRemedies(meant) && !meant.scenario().params().isEmpty()) {
            progress.printHint(
                    "To find parameters that prevent the failure, add --remedies; it takes up to "
                            + Quantity.count(RemedyBudget.FEWEST_RUNS, "run")
                            + ".");
        }
        return Exit.OK;
    }

    private void show(RunSource.Meant meant, ProgramExplanation explanation, Advice advice)
            throws IOException {
        var text = explanation.toText(meant.command(), lines, advice);
        show(
                meant,
                isBrief() ? explanation.toBriefText(meant.command(), lines, advice) : text,
                text,
                explanation.toJson(meant.command(), advice),
                explanation.toHtml(meant.command(), advice));
    }

    private void show(RunSource.Meant meant, String shown, String text, String data, String html)
            throws IOException {
        var results = makeDirectory(meant);
        WholeFile.write(results.resolve("explain.txt"), text);
        WholeFile.write(results.resolve("explain.json"), data);
        var page = WholeFile.write(results.resolve("explain.html"), html);
        Results.list(results, meant.directory(), stderr());
        print(json ? data : Launcher.rewriteReproduceLines(Path.of(""), shown), page);
    }

    private void check() {
        if (rolls != null && rolls < 1) {
            throw new UsageException("--rolls must be at least 1; got " + rolls);
        }
        UsageException.requireAtLeast(0, "--pairs", pairs);
        UsageException.requireAtLeast(FEWEST_LINES, "--lines", lines);
        if (window != null && !window.isPositive()) {
            throw new UsageException("--window must be greater than 0");
        }
    }

    /// @param result without the violations that `--check` leaves out
    /// @param evidence present if it takes the place of the analyses
    private int explain(
            RunSource.Meant meant,
            Original original,
            Result result,
            Subject subject,
            Optional<ProgramExplanation> evidence)
            throws IOException {
        var engine = jobs.engine();
        var limits = limits(meant);
        int reserved = counterfactual && !noReturn ? 0 : limits.rolls();
        var trials = new Trials(meant.scenario(), subject, engine, limits.total() - reserved);
        long start = System.nanoTime();
        var asked = new AtomicInteger();
        BooleanSupplier isOver =
                () -> {
                    asked.incrementAndGet();
                    return System.nanoTime() - start >= budget.toNanos();
                };
        try (var ticker =
                new Ticker(
                        stderr(),
                        progress.progressStyle(),
                        () -> HowFar.ofRuns("explain", trials.runs() + asked.get()),
                        engine::interrupt)) {
            var advice = Advice.of(result, findRemedies(meant, result, subject, engine, isOver));
            if (evidence.isPresent()) {
                ticker.silence();
                show(meant, evidence.get(), advice);
                return ticker.isInterrupted() ? Exit.INTERRUPTED : hint(meant);
            }
            var explanation = explain(meant, original, subject, trials, engine, isOver);
            var report = new ExplainReport(explanation, advice, meant.command(), lines);
            var results = makeDirectory(meant);
            var page = write(report, results);
            Results.list(results, meant.directory(), stderr());
            ticker.silence();
            boolean isInterrupted = ticker.isInterrupted();
            var text = isBrief() ? report.briefText() : report.text();
            print(
                    json
                            ? report.json()
                            : Exit.prefixIfInterrupted(isInterrupted)
                                    + Launcher.rewriteReproduceLines(Path.of(""), text),
                    page);
            return isInterrupted ? Exit.INTERRUPTED : Exit.OK;
        }
    }

    private Optional<Remedies> findRemedies(
            RunSource.Meant meant,
            Result result,
            Subject subject,
            LocalEngine engine,
            BooleanSupplier isOver) {
        if (!seeksRemedies(meant)) {
            return Optional.empty();
        }
        var usual = RemedyBudget.of(meant.scenario(), result);
        var runs = hasOption("--budget") ? usual.withUnlimitedRuns() : usual;
        return Optional.of(
                new RemedySearch(
                                meant.parsed(),
                                meant.scenario(),
                                result.mechanism(),
                                subject::isIn,
                                runs,
                                engine,
                                isOver)
                        .find());
    }

    private Explanation explain(
            RunSource.Meant meant,
            Original original,
            Subject subject,
            Trials trials,
            LocalEngine engine,
            BooleanSupplier over) {
        boolean all = !counterfactual && !noReturn && !remedies;
        var explanation = Explanation.of(meant.scenario(), original, subject);
        if (all || counterfactual) {
            var apart =
                    Optional.ofNullable(window)
                            .orElseGet(() -> StabilisationBound.of(meant.scenario()).total());
            var further = explanation.withConsequences(original, trials, apart, pairs, over);
            if (engine.isInterrupted()) {
                return explanation;
            }
            explanation = further;
        }
        if (all || noReturn) {
            var limits = limits(meant);
            explanation =
                    explanation.withNoReturn(
                            Optional.ofNullable(rolls).orElse(limits.rolls()),
                            limits.total() - trials.runs(),
                            engine,
                            over);
        }
        return explanation;
    }

    private RerunLimits limits(RunSource.Meant meant) {
        return hasOption("--budget") ? RerunLimits.NONE : RerunLimits.of(meant.scenario());
    }

    private Path makeDirectory(RunSource.Meant meant) throws IOException {
        if (folder == null) {
            return Results.newFolder(meant.scenario().name(), "explained");
        }
        Results.prepare(folder);
        ResultFiles.EXPLANATION.clear(folder);
        return folder;
    }

    private static Path write(ExplainReport report, Path results) throws IOException {
        WholeFile.write(results.resolve("explain.txt"), report.text());
        WholeFile.write(results.resolve("explain.json"), report.json());
        var page = results.resolve("explain.html");
        WholeFile.write(page, new ExplainPage(report).html());

        var consequences = report.explanation().consequences();
        if (consequences.isPresent()) {
            WholeFile.write(results.resolve("cascade.dot"), consequences.get().dot());
        }
        return page;
    }

    private void print(String text, Path page) {
        printNow(text);
        progress.printHint("results: " + page);
    }
}
