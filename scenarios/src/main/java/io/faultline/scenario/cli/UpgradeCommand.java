package io.faultline.scenario.cli;

import io.faultline.report.WholeFile;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.Upgrade;
import io.faultline.scenario.Upgrade.Same;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.concurrent.Callable;

/// `faultline upgrade`: a scenario file of an older version as one of the newest.
@Command(
        name = "upgrade",
        description = {
            "Prints a scenario of faultline/v1 as one of " + Scenario.API_VERSION + ".",
            "It gives the same answers: what faultline/v1 assumes where a file says nothing is"
                    + " written out if runs end otherwise without it. Comments and order stay."
        },
        mixinStandardHelpOptions = true)
final class UpgradeCommand implements Callable<Integer> {

    @Mixin private ScenarioSource source;

    @Option(
            names = "--exact",
            description = "Keeps the runs the same, event by event, and not only their answers.")
    private boolean exact;

    @Option(names = "--in-place", description = "Writes into the file instead of printing.")
    private boolean inPlace;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        if (source.isChanged()) {
            throw new Misuse(
                    "a file is upgraded as it is; leave --set, --swarm and --strict out, and use"
                            + " them with what is printed");
        }
        var scenario = source.found();
        if (inPlace && scenario.folder().isEmpty()) {
            throw new Misuse(
                    "--in-place is for files, and " + scenario.name() + " is of the catalogue");
        }
        var err = spec.commandLine().getErr();
        if (Upgrade.isNewest(scenario)) {
            err.println(
                    "faultline: %s is of %s already"
                            .formatted(scenario.name(), Scenario.API_VERSION));
            if (!inPlace) {
                spec.commandLine().getOut().print(scenario.text());
            }
            return Exit.OK;
        }
        var upgrade = Upgrade.of(scenario, exact ? Same.RUNS : Same.ANSWERS);
        upgrade.said()
                .forEach((path, value) ->
                        err.println(
                                "faultline: it says %s: %s now, which faultline/v1 assumed"
                                        .formatted(path, value)));
        if (inPlace) {
            replace(Path.of(scenario.name()).toRealPath(), upgrade.text());
        } else {
            spec.commandLine().getOut().print(upgrade.text());
        }
        return Exit.OK;
    }

    /// Replaces a file atomically and keeps its mode. Until the new file has that mode, only its
    /// owner can read it.
    private static void replace(Path file, String text) throws IOException {
        var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view == null || !Files.isRegularFile(file)) {
            WholeFile.write(file, text);
            return;
        }
        var part = Files.createTempFile(file.getParent(), "upgrade", ".part");
        try {
            Files.writeString(part, text);
            Files.setPosixFilePermissions(part, view.readAttributes().permissions());
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
