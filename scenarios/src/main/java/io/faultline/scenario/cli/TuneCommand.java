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
            "Finds the settings with which a scenario reaches a goal at the least cost, and says"
                    + " how sure it is that they are better than today's.",
            "The exit code is 0 if they are, or if today's are the best; 2 if that may be chance,"
                    + " or if they are worse in something else; 4"
                    + " if no settings reach the goal."
        },
        mixinStandardHelpOptions = true)
final class TuneCommand extends CellsCommand {

    @Option(
            names = "--goal",
            paramLabel = "THRESHOLD",
            description = {
                "What all runs together have to reach; may be repeated.",
                "For example: --goal 'detection.latency p99<400ms'"
            })
    private List<String> goals = new ArrayList<>();

    @Option(
            names = "--minimise",
            paramLabel = "METRIC",
            split = ",",
            defaultValue = "mistakes",
            description =
                    "Of what there shall be as little as possible then; mistakes if left out.")
    private List<String> minimised = new ArrayList<>();

    @Option(
            names = "--maximise",
            paramLabel = "METRIC",
            split = ",",
            description = "Of what there shall be as much as possible, such as health.ratio.")
    private List<String> maximised = new ArrayList<>();

    @Option(
            names = "--vary",
            paramLabel = "PATH=VALUES",
            description = {
                "A setting or parameter and its values; may be repeated. With a preset, the"
                        + " system's own setting names work too.",
                "If left out, protocol.detector=around: each time of the detector at half of what"
                        + " it is now, the same and double; with a preset, the system's settings.",
                "For example: --vary suspect=1s..5s:5 --vary protocol.barrier=around"
            })
    private List<String> vary = new ArrayList<>();

    @Option(
            names = "--repeat",
            paramLabel = "R",
            defaultValue = "20",
            description =
                    "The maximum of seeds that settings are run with, from the scenario's own on;"
                            + " 20 if left out.")
    private int repeat;

    @Option(
            names = "--confirm",
            paramLabel = "R",
            defaultValue = "50",
            description =
                    "With how many further seeds the best settings are compared with today's; 50 if"
                            + " left out.")
    private int confirm;

    @Option(
            names = "--thorough",
            description =
                    "Runs all settings with all seeds, also those that miss the goal or cost more.")
    private boolean thorough;

    @Option(
            names = "--emit",
            paramLabel = "FILE",
            description = "Writes the scenario with the best settings to this file, too.")
    private Path emit;

    @Override
    public Integer call() throws IOException {
        var scenario = scenario();
        if (confirm < 2) {
            throw new Misuse("--confirm is 2 or more, but was " + confirm);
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
