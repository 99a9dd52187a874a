package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.text.Launcher;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Does what the note says, with a launcher that tells where it was started, and how.
@Isolated("It sets properties of the whole JVM.")
class ReproNoteTest {

    @TempDir private Path folder;
    private Path installDirectory;
    private Path resultsDirectory;

    @BeforeEach
    void install() throws IOException {
        folder = folder.toRealPath();
        installDirectory = Files.createDirectory(folder.resolve("it's home"));
        resultsDirectory = Files.createDirectories(installDirectory.resolve("out/x"));
        var launcher = installDirectory.resolve("faultline");
        Files.writeString(launcher, "#!/bin/sh\npwd\nprintf '%s\\n' \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
    }

    @AfterEach
    void forget() {
        System.clearProperty(Launcher.HOME_PROPERTY);
        System.clearProperty(Launcher.COMMAND_PROPERTY);
    }

    @Test
    void theNoteReproducesTheRunFromAnyDirectory() throws Exception {
        var note =
                writeNote(
                        installDirectory,
                        resultsDirectory,
                        "./faultline run 'my file.yaml' --seed 7");
        var expected = installDirectory + "\nrun\nmy file.yaml\n--seed\n7\n";
        assertThat(runAndReadOutput(resultsDirectory, "sh", "repro.txt")).isEqualTo(expected);
        assertThat(runAndReadOutput(folder, "sh", note.toString())).isEqualTo(expected);
        assertThat(runAndReadOutput(folder, "sh", "it's home/out/x/repro.txt")).isEqualTo(expected);
        var last = Files.readAllLines(note).getLast();
        assertThat(runAndReadOutput(resultsDirectory, "sh", "-c", last)).isEqualTo(expected);
        assertThat(last).isEqualTo("(cd -P ../.. && ./faultline run 'my file.yaml' --seed 7)");
    }

    /// Faultline that was started by its path is not there as `./faultline`.
    @Test
    void theNoteReproducesTheRunInItsOriginalWorkingDirectory() throws Exception {
        System.setProperty(Launcher.HOME_PROPERTY, installDirectory.toString());
        var elsewhere = Files.createDirectory(folder.resolve("else where"));
        var note = writeNote(elsewhere, elsewhere, "./faultline run mine.yaml --seed 7");
        assertThat(runAndReadOutput(folder, "sh", note.toString()))
                .isEqualTo(elsewhere + "\nrun\nmine.yaml\n--seed\n7\n");
        assertThat(Launcher.in(installDirectory, "./faultline run x"))
                .isEqualTo("./faultline run x");
        assertThat(
                        Launcher.rewriteReproduceLines(
                                resultsDirectory, "a\n  reproduce: ./faultline run x\n"))
                .isEqualTo("a\n  reproduce: ../../faultline run x\n");
        assertThat(Launcher.in(resultsDirectory, "./faultline run x"))
                .isEqualTo("../../faultline run x");
    }

    @Test
    void aLauncherOnThePathIsInvokedByName() throws IOException {
        System.setProperty(Launcher.HOME_PROPERTY, installDirectory.toString());
        System.setProperty(Launcher.COMMAND_PROPERTY, "faultline");
        assertThat(Launcher.in(resultsDirectory, "./faultline run x")).isEqualTo("faultline run x");
        assertThat(Launcher.in(resultsDirectory, "./faultlines x")).isEqualTo("./faultlines x");
    }

    private static Path writeNote(Path working, Path folder, String replay) throws IOException {
        var result = JUnitXmlTest.result(replay);
        return Files.writeString(
                folder.resolve("repro.txt"), ReproNote.of(result, folder, working));
    }

    private static String runAndReadOutput(Path folder, String... command) throws Exception {
        var process = new ProcessBuilder(command).directory(folder.toFile());
        var started = process.redirectErrorStream(true).start();
        try (var out = started.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
