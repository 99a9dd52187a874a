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
                    "Goes on with runs that another version of Faultline made, although its model"
                            + " may differ.")
    private boolean areMixed;

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    /// Before further runs are added to those in a folder.
    void check(Path folder, MadeBy there) {
        check(folder, there, false);
    }

    /// The runs of a release are accepted, unless they are of programs: releases did not record
    /// which build of those they ran.
    void check(Path folder, MadeBy there, boolean hasPrograms) {
        if (there.isAll(Version.text())) {
            return;
        }
        var said =
                "the runs in %s were made by %s, and this is faultline %s"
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
                            + ", whose model may differ; begin anew with --out, or mix them with"
                            + " --mix-versions");
        }
        spec.commandLine()
                .getErr()
                .println("faultline: " + said + "; what was corrected in between differs");
    }
}
