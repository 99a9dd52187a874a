package io.faultline.scenario.cli;

import io.faultline.report.text.ShellWords;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.LostEngine;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.store.CampaignFolder;
import io.faultline.scenario.store.UnfinishedPage;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Where a campaign is kept, and how it is run until it ends or the program is interrupted: shared
/// by the commands that run one.
final class CampaignOptions {

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The output directory. Default: out/SCENARIO/${COMMAND-NAME}.")
    private Path out;

    @Option(
            names = "--resume",
            paramLabel = "DIR",
            description =
                    "Resumes the ${COMMAND-NAME} in this directory, optionally with more seeds.")
    private Path resume;

    @Mixin private OtherVersions others;

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    private SameBuild build;
    private volatile Ticker current;

    /// Writes what came of a campaign.
    @FunctionalInterface
    interface Writer {
        Written write() throws IOException;
    }

    /// What is left to do once the results are written.
    ///
    /// @param text what is printed
    /// @param end says what can be done next, and gives the exit code; left out if the campaign was
    ///   interrupted
    record Written(String text, End end) {}

    /// The end of a command.
    @FunctionalInterface
    interface End {
        int exitCode() throws IOException;
    }

    /// Notes the build that the runs will be of. To be called before the campaign is opened.
    void isOf(List<Scenario> scenarios) {
        build = new SameBuild(scenarios, spec.commandLine().getErr());
    }

    /// The folder of the campaign.
    ///
    /// @param scenario the name of the scenario
    CampaignFolder folder(CampaignFolder.Kind kind, String scenario) {
        if (resume != null && out != null) {
            throw new Misuse(
                    "--out must not be combined with --resume, which already sets the output"
                            + " directory");
        }
        var path =
                Optional.ofNullable(resume)
                        .or(() -> Optional.ofNullable(out))
                        .orElseGet(() -> Results.folder(scenario, kind.toString()));
        return new CampaignFolder(path, kind);
    }

    /// Begins the campaign, or goes on with it.
    ///
    /// @param plan all that its runs depend on, but for their seeds
    RunLog open(CampaignFolder folder, String plan) throws IOException {
        try {
            if (resume != null) {
                check(folder, plan);
            }
            var log = resume == null ? folder.begin(plan) : folder.resume(plan);
            build.store(folder.path());
            return log;
        } catch (IllegalArgumentException e) {
            throw new Misuse(e);
        }
    }

    /// Before runs are added to those in a folder, or taken from there.
    void check(CampaignFolder folder, String plan) throws IOException {
        if (CampaignFolder.isOne(folder.path())) {
            others.check(folder.path(), folder.madeBy(), build.hasPrograms());
            try {
                folder.check(plan);
            } catch (IllegalArgumentException e) {
                throw new Misuse(e);
            }
            build.check(folder.path());
        }
    }

    /// Runs a campaign, and has its results written and printed, as far as they go.
    ///
    /// @param howFar says how far it is
    /// @param draft its page as long as it goes on, of how far it is in words
    /// @return the exit code
    int run(
            Campaign campaign,
            CampaignFolder folder,
            ProgressOptions progress,
            Supplier<HowFar> howFar,
            UnaryOperator<String> draft,
            Writer results)
            throws IOException {
        var err = spec.commandLine().getErr();
        try (var ticker = new Ticker(err, progress.gauge(), howFar, campaign::interrupt)) {
            current = ticker;
            Optional<LostEngine> lost;
            try (var _ =
                    new UnfinishedPage(
                            folder.page(),
                            () -> draft.apply(howFar.get().words()),
                            () -> ticker.remark("partial results: " + folder.page()))) {
                lost = runs(campaign);
            }
            var written = results.write();
            Results.list(folder.path(), err);
            ticker.silence();
            spec.commandLine().getOut().print(written.text());
            spec.commandLine().getOut().flush();
            progress.hint("results: " + folder.page());
            boolean isOneBuild = build.hasLasted(folder.path());
            if (ticker.isInterrupted() || lost.isPresent()) {
                lost.filter(_ -> !ticker.isInterrupted())
                        .ifPresent(it -> err.println("faultline: " + it.getMessage()));
                err.println(
                        "continue with --resume " + ShellWords.quoted(folder.path().toString()));
                return Exit.INTERRUPTED;
            }
            int code = written.end().exitCode();
            return isOneBuild || code != Exit.OK ? code : Exit.NOTHING;
        }
    }

    /// Prints something while the campaign runs, without disturbing the progress bar.
    void aside(Ticker.Saying saying) throws IOException {
        current.aside(saying);
    }

    /// Makes the runs, as long as there is an engine that makes them.
    private static Optional<LostEngine> runs(Campaign campaign) {
        try {
            campaign.run();
            return Optional.empty();
        } catch (LostEngine e) {
            campaign.interrupt();
            return Optional.of(e);
        }
    }
}
