package io.faultline.scenario.cli;

import io.faultline.report.WholeFile;
import io.faultline.report.metric.Metric;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.calibrate.BetterFit;
import io.faultline.scenario.calibrate.Fit;
import io.faultline.scenario.calibrate.FitReport;
import io.faultline.scenario.calibrate.Prediction;
import io.faultline.scenario.format.Inputs;
import io.faultline.scenario.format.Measured;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// `faultline calibrate`: what was measured beside what is predicted.
@Command(
        name = "calibrate",
        description = {
            "Puts times that were measured in a real system beside those that a scenario predicts,"
                    + " and says whether chance explains the difference; if not, which time-out"
                    + " would.",
            "The exit code is 0 if chance explains it, 4 if not, and 2 if the runs have no such"
                    + " times."
        },
        mixinStandardHelpOptions = true)
final class CalibrateCommand implements Callable<Integer> {

    private static final int FEW = 20;

    @Mixin private ScenarioSource source;

    @Mixin private Jobs jobs;

    @Option(
            names = "--measured",
            paramLabel = "FILE",
            required = true,
            description =
                    "The times: a CSV file with one in each row, a log of HdrHistogram, or what"
                            + " ping prints.")
    private String measured;

    @Option(
            names = "--column",
            paramLabel = "NAME",
            description = "The column with the times; found by its values if left out.")
    private String column;

    @Option(
            names = "--unit",
            paramLabel = "UNIT",
            description =
                    "What its numbers count: ns, us, ms, s or min; found in the name of the column"
                            + " if left out.")
    private String unit;

    @Option(
            names = "--rows",
            paramLabel = "TEXT",
            description = "Only rows with this text count; all if left out.")
    private String rows;

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            description =
                    "What takes that long in a run; if left out, the first latency in the"
                            + " scenario's thresholds, or else detection.latency.")
    private String metric;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "200",
            description = "How many runs are made, with the seeds from 1 on; 200 if left out.")
    private int runs;

    @Option(
            names = "--page",
            paramLabel = "FILE",
            description = "Writes a page with both distributions as a picture.")
    private Path page;

    @Option(names = "--json", description = "Prints one JSON object.")
    private boolean json;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        if (runs < 1) {
            throw new Misuse("--runs is 1 or more, but was " + runs);
        }
        var written = source.written();
        var what = Optional.ofNullable(metric).orElseGet(() -> metric(written.scenario()));
        var prediction = new Prediction(jobs.engine(), what);
        double[] times;
        double[] predicted;
        try {
            times = times();
            if (times.length < Fit.FEWEST) {
                throw new Misuse(
                        "%s has %s; measure at least %s to compare distributions"
                                .formatted(
                                        measured,
                                        Quantity.count(times.length, "time"),
                                        Fit.FEWEST));
            }
            predicted = prediction.times(written.scenario(), runs);
        } catch (IllegalArgumentException e) {
            throw new Misuse(e);
        }
        var out = spec.commandLine().getOut();
        if (predicted.length == 0) {
            out.println(
                    "%s: none of %s has a %s to compare with"
                            .formatted(
                                    written.scenario().name(), Quantity.count(runs, "run"), what));
            return Exit.NOTHING;
        }
        if (predicted.length < Fit.FEWEST) {
            out.println(
                    "%s: %s gave only one %s, and a comparison needs %s; raise --runs"
                            .formatted(
                                    written.scenario().name(),
                                    Quantity.count(runs, "run"),
                                    what,
                                    Fit.FEWEST));
            return Exit.NOTHING;
        }
        var fit = new Fit(times, predicted);
        var explanations =
                fit.isChance()
                        ? List.<BetterFit>of()
                        : BetterFit.find(
                                written,
                                fit,
                                sets -> source.read(source.source(), sets),
                                scenario -> prediction.times(scenario, Math.min(FEW, runs)),
                                scenario -> prediction.times(scenario, runs));
        var report = new FitReport(written.scenario().name(), what, fit, explanations);
        out.print(json ? report.json() : report.text());
        if (page != null) {
            WholeFile.write(page, report.page(source.arguments()));
        }
        return fit.isChance() ? Exit.OK : Exit.MISSED;
    }

    private static String metric(Scenario scenario) {
        return scenario.thresholds().keySet().stream()
                .filter(name ->
                        Metric.all().stream()
                                .filter(Metric::isLatency)
                                .anyMatch(latency -> name.split("\\{")[0].equals(latency.key())))
                .findFirst()
                .orElse("detection.latency");
    }

    private double[] times() {
        var problems = new Problems();
        var place = Place.whole("--measured");
        var err = spec.commandLine().getErr();
        var inputs =
                new Inputs(
                        Optional.of(Path.of("")),
                        problems,
                        remark -> err.println("faultline: " + remark));
        var options = new LinkedHashMap<String, String>();
        Optional.ofNullable(column).ifPresent(name -> options.put("column", name));
        Optional.ofNullable(unit).ifPresent(name -> options.put("unit", name));
        try {
            return new Measured(inputs, problems)
                    .times(place, measured, Optional.ofNullable(rows), options)
                    .orElseThrow(() -> new Misuse(problems.sorted().getFirst().message()));
        } catch (IllegalArgumentException e) {
            throw new Misuse(asOptions(e.getMessage()));
        }
    }

    /// What a scenario would say of a file is an option here.
    private static String asOptions(String message) {
        return message.replaceFirst(
                        "as in empirical\\(FILE,\\w+,column=(.*?)\\)", "as in --column '$1'")
                .replaceFirst("write empirical\\(FILE,(\\w+)\\)", "say --unit $1")
                .replace("the scenario says", "--unit says");
    }
}
