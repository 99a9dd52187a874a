package io.faultline.scenario.cli;

import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.Written;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.Planner;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.store.CampaignFolder;
import io.faultline.scenario.sweep.Axis;
import io.faultline.scenario.sweep.Sweep;
import io.faultline.scenario.sweep.SweepReport.Fault;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// A command that runs a scenario with many settings, and the same seeds for each.
abstract class CellsCommand implements Callable<Integer> {

    @Mixin private ScenarioSource source;
    @Mixin private CellOptions cells;
    @Mixin private Jobs jobs;
    @Mixin private Engines engines;
    @Mixin private ProgressOptions progress;
    @Mixin private CampaignOptions campaigns;

    @Option(names = "--json", description = "Prints ${COMMAND-NAME}.json instead of the summary.")
    private boolean json;

    @Spec private CommandSpec spec;

    /// The runs of a command, and what becomes of them.
    ///
    /// @param planner says which are made
    /// @param earlier how many were made before, in a folder that is resumed
    /// @param howFar says how far it is when so many were made
    /// @param draft makes the page as long as it goes on
    /// @param results writes what was found
    record Work(
            Planner planner,
            long earlier,
            LongFunction<HowFar> howFar,
            Unfinished draft,
            Results results) {}

    /// Makes the page of a campaign that goes on.
    @FunctionalInterface
    interface Unfinished {
        /// @param version the versions of Faultline that made the runs
        /// @param howFar how far it is, in words
        String page(Campaign campaign, String version, String howFar);
    }

    /// Writes the results of a campaign, as far as it has gone.
    @FunctionalInterface
    interface Results {
        CampaignOptions.Written write(Campaign campaign, CampaignFolder folder) throws IOException;
    }

    final Scenario scenario() {
        return source.read();
    }

    /// The scenario as it was written.
    final Source text() {
        return source.source();
    }

    /// What follows `./faultline run` to have the scenario run.
    final String arguments() {
        return source.arguments();
    }

    /// The settings that are varied, and their values.
    final List<Axis> axes(List<String> vary) {
        return cells.axes(source, vary);
    }

    /// The scenario with some values changed, and where its settings are written.
    final Written with(Map<String, String> values) {
        return source.written(source.source(), values);
    }

    final void remark(String text) {
        spec.commandLine().getErr().println("faultline: " + text);
    }

    /// The cells and their seeds; nothing if none can be run, which is said.
    final Optional<Sweep.Plan> cells(Scenario scenario, List<Axis> axes, int repeat) {
        var plan = cells.plan(source, scenario, axes, repeat);
        if (plan.size() == 0) {
            remark(CellOptions.reasons(plan));
            return Optional.empty();
        }
        return Optional.of(plan);
    }

    /// Makes the runs, or those that are left.
    ///
    /// @param shards where else there are runs of the same
    /// @param work what is done with a log of runs
    /// @return the exit code
    final int run(
            CampaignFolder.Kind kind,
            Scenario scenario,
            Sweep.Plan plan,
            Shards shards,
            Function<RunLog, Work> work)
            throws IOException {
        if (engines.areElsewhere()) {
            return engines.runElsewhere();
        }
        var folder = campaigns.folder(kind, scenario.name());
        campaigns.isOf(scenario.programs().isEmpty() ? List.of(scenario) : scenarios(plan));
        var text = plan.text(Version.text());
        try (var engine = engines.engine(jobs, jobs.engine());
                var log = shards.open(campaigns, folder, text)) {
            var all = work.apply(log);
            var campaign = new Campaign(all.planner(), log, engine, Optional.empty());
            var version = folder.madeBy().toString();
            return campaigns.run(
                    campaign,
                    folder,
                    progress,
                    () -> all.howFar().apply(all.earlier() + campaign.made()),
                    words -> all.draft().page(campaign, version, words),
                    () -> all.results().write(campaign, folder));
        }
    }

    /// Cells may differ in the jars and files of their programs.
    private static List<Scenario> scenarios(Sweep.Plan plan) {
        return plan.cells().stream()
                .filter(cell -> cell.skipped().isEmpty())
                .map(cell -> new Source("cell " + cell.number(), cell.scenario()))
                .map(cell -> new ScenarioParser(Judge.VOCABULARY).parse(cell, Map.of()))
                .toList();
    }

    /// What is printed, and the exit code.
    ///
    /// @param fault what is wrong with the runs themselves, which is graver than what they found
    final CampaignOptions.Written written(
            Supplier<String> asJson, Supplier<String> asText, Optional<Fault> fault, int exitCode) {
        return new CampaignOptions.Written(
                json ? asJson.get() : asText.get(),
                () -> {
                    var err = spec.commandLine().getErr();
                    fault.ifPresent(it -> {
                        err.println("faultline: " + it.finding());
                        err.println("reproduce: " + it.command());
                    });
                    return fault.map(Fault::exitCode).orElse(exitCode);
                });
    }
}
