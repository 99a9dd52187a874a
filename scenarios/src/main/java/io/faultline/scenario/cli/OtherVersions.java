package io.faultline.scenario.cli;

import io.faultline.scenario.campaign.MadeBy;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

import java.nio.file.Path;

/// Runs that another version of Faultline made: they go on in its model, which may differ from
/// today's.
final class OtherVersions {

    @Option(
            names = "--mix-versions",
            description =
                    "Reuses runs from another version of Faultline, even though its model may"
                            + " differ.")
    private boolean areMixed;

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    /// Before further runs are added to those in a folder.
    void check(Path folder, MadeBy there) {
        check(folder, there, false);
    }

    /// The runs of a release are accepted, unless they are of programs: their simulated host has
    /// changed, and early releases did not record which build they ran.
    void check(Path folder, MadeBy there, boolean hasPrograms) {
        if (there.isAll(Version.text())) {
            return;
        }
        var said =
                "the runs in %s come from %s, but this is faultline %s"
                        .formatted(
                                folder,
                                there.versions().isEmpty()
                                        ? "an earlier version"
                                        : "faultline " + there,
                                Version.text());
        if (!areMixed
                && there.isOtherModel(Version.text())
                && (hasPrograms || !there.areReleases())) {
            throw new Misuse(
                    said
                            + ", whose model may differ; start again with --out, or combine them"
                            + " with --mix-versions");
        }
        spec.commandLine()
                .getErr()
                .println(
                        "faultline: "
                                + said
                                + "; fixes between these versions may affect the results");
    }
}
