package io.faultline.scenario.cli;

import io.faultline.report.WholeFile;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.lint.Rule;
import io.faultline.scenario.store.CampaignFolder;
import io.faultline.scenario.sweep.SystemAxes;
import io.faultline.scenario.tune.Cost;
import io.faultline.scenario.tune.Goal;
import io.faultline.scenario.tune.Tuning;
import io.faultline.scenario.tune.TuningReport;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `faultline tune`: the settings that reach a goal at the least cost.
@Command(
        name = "tune",
        description = {
            "Finds the settings that meet a goal at the lowest cost, and reports the confidence"
                    + " that they are better than the current settings.",
            "The exit code is 0 if they are better or the current settings are already the best; 2"
                + " if the improvement is not significant or they are worse in another respect; 4"
                + " if no settings meet the goal."
        },
        mixinStandardHelpOptions = true)
final class TuneCommand extends CellsCommand {

    @Option(
            names = "--goal",
            paramLabel = "THRESHOLD",
            description = {
                "A goal that all runs together must meet; may be repeated.",
                "For example: --goal 'detection.latency p99<400ms'"
            })
    private List<String> goals = new ArrayList<>();

    @Option(
            names = "--minimise",
            paramLabel = "METRIC",
            split = ",",
            defaultValue = "mistakes",
            description =
                    "The metric to minimise among the settings that meet the goals. Default:"
                            + " mistakes.")
    private List<String> minimised = new ArrayList<>();

    @Option(
            names = "--maximise",
            paramLabel = "METRIC",
            split = ",",
            description = "The metric to maximise instead, such as health.ratio.")
    private List<String> maximised = new ArrayList<>();

    @Option(
            names = "--vary",
            paramLabel = "PATH=VALUES",
            description = {
                "A setting or parameter and its values; may be repeated. With a preset, the"
                        + " system's own setting names work too.",
                "Default: protocol.detector=around, which tries each duration of the detector at"
                    + " half, the same as and double its current value; with a preset, the system's"
                    + " settings.",
                "For example: --vary suspect=1s..5s:5 --vary protocol.barrier=around"
            })
    private List<String> vary = new ArrayList<>();

    @Option(
            names = "--repeat",
            paramLabel = "R",
            defaultValue = "20",
            description =
                    "The maximum number of seeds per combination of values, starting at the"
                            + " scenario's seed. Default: 20.")
    private int repeat;

    @Option(
            names = "--confirm",
            paramLabel = "R",
            defaultValue = "50",
            description =
                    "The number of additional seeds used to compare the best settings with the"
                            + " current settings. Default: 50.")
    private int confirm;

    @Option(
            names = "--thorough",
            description =
                    "Runs every combination of values with all seeds, including combinations that"
                            + " miss the goal or cost more.")
    private boolean thorough;

    @Option(
            names = "--emit",
            paramLabel = "FILE",
            description = "Also writes the scenario with the best settings to this file.")
    private Path emit;

    @Override
    public Integer call() throws IOException {
        var scenario = scenario();
        if (confirm < 2) {
            throw new Misuse("--confirm must be at least 2; got " + confirm);
        }
        var costs =
                Misuse.ifInvalid(() -> {
                    var all = new ArrayList<Cost>();
                    all.addAll(Cost.parseAll(minimised, false));
                    all.addAll(Cost.parseAll(maximised, true));
                    return all;
                });
        var reached = Misuse.ifInvalid(() -> goals.stream().map(Goal::parse).toList());
        var today = with(Map.of());
        var system = new SystemAxes(today);
        var axes =
                system.restated(
                        axes(vary.isEmpty() ? List.of(system.defaultPath() + "=around") : vary),
                        this::remark);
        var cells = cells(scenario, axes, repeat);
        if (cells.isEmpty()) {
            return Exit.INVALID_SCENARIO;
        }
        var plan =
                new Tuning.Plan(
                        cells.get().after(today, axes, "./faultline run " + arguments()),
                        reached,
                        costs,
                        Misuse.ifInvalid(() -> Seeds.from(scenario.seed() + repeat, confirm)),
                        thorough);
        if (emit != null) {
            WholeFile.check(emit);
        }
        return run(
                CampaignFolder.Kind.TUNE,
                scenario,
                plan.cells(),
                new Shards(),
                log -> tune(plan, log));
    }

    private Work tune(Tuning.Plan plan, RunLog log) {
        var tuning =
                new Tuning(
                        plan,
                        cell ->
                                Rule.violations(
                                        with(cell.number() == 0 ? Map.of() : cell.values())));
        var written = text();
        return new Work(
                tuning,
                log.size(),
                runs -> howFar(runs, plan.size()),
                (campaign, version, words) ->
                        campaign.paused(() ->
                                new TuningReport(tuning, written, false, version)
                                        .page(Optional.of(words))),
                (campaign, folder) -> write(tuning, written, campaign, folder));
    }

    private CampaignOptions.Written write(
            Tuning tuning, Source written, Campaign campaign, CampaignFolder folder)
            throws IOException {
        boolean isComplete = campaign.ending().filter(Campaign.Ending.ALL::equals).isPresent();
        var report = new TuningReport(tuning, written, isComplete, folder.madeBy().toString());
        report.write(folder);
        if (emit != null && report.tuned().isPresent()) {
            WholeFile.write(emit, report.tuned().get());
        }
        return written(report::json, report::text, tuning.fault(), report.exitCode());
    }

    private static HowFar howFar(long runs, long of) {
        return HowFar.of(
                runs,
                of,
                "tune " + runs + "/" + Quantity.count(of, "run") + " at most",
                "{\"runs\":" + runs + ",\"atMost\":" + of + "}");
    }
}
