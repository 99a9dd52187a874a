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
    private Path home;
    private Path results;

    @BeforeEach
    void install() throws IOException {
        folder = folder.toRealPath();
        home = Files.createDirectory(folder.resolve("it's home"));
        results = Files.createDirectories(home.resolve("out/x"));
        var launcher = home.resolve("faultline");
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
        var note = note(home, results, "./faultline run 'my file.yaml' --seed 7");
        var expected = home + "\nrun\nmy file.yaml\n--seed\n7\n";
        assertThat(output(results, "sh", "repro.txt")).isEqualTo(expected);
        assertThat(output(folder, "sh", note.toString())).isEqualTo(expected);
        assertThat(output(folder, "sh", "it's home/out/x/repro.txt")).isEqualTo(expected);
        var last = Files.readAllLines(note).getLast();
        assertThat(output(results, "sh", "-c", last)).isEqualTo(expected);
        assertThat(last).isEqualTo("(cd -P ../.. && ./faultline run 'my file.yaml' --seed 7)");
    }

    /// Faultline that was started by its path is not there as `./faultline`.
    @Test
    void theNoteReproducesTheRunInItsOriginalWorkingDirectory() throws Exception {
        System.setProperty(Launcher.HOME_PROPERTY, home.toString());
        var elsewhere = Files.createDirectory(folder.resolve("else where"));
        var note = note(elsewhere, elsewhere, "./faultline run mine.yaml --seed 7");
        assertThat(output(folder, "sh", note.toString()))
                .isEqualTo(elsewhere + "\nrun\nmine.yaml\n--seed\n7\n");
        assertThat(Launcher.in(home, "./faultline run x")).isEqualTo("./faultline run x");
        assertThat(Launcher.rewriteReproduceLines(results, "a\n  reproduce: ./faultline run x\n"))
                .isEqualTo("a\n  reproduce: ../../faultline run x\n");
        assertThat(Launcher.in(results, "./faultline run x")).isEqualTo("../../faultline run x");
    }

    @Test
    void aLauncherOnThePathIsInvokedByName() throws IOException {
        System.setProperty(Launcher.HOME_PROPERTY, home.toString());
        System.setProperty(Launcher.COMMAND_PROPERTY, "faultline");
        assertThat(Launcher.in(results, "./faultline run x")).isEqualTo("faultline run x");
        assertThat(Launcher.in(results, "./faultlines x")).isEqualTo("./faultlines x");
    }

    private static Path note(Path working, Path folder, String replay) throws IOException {
        var result = JUnitXmlTest.result(replay);
        return Files.writeString(
                folder.resolve("repro.txt"), ReproNote.of(result, folder, working));
    }

    private static String output(Path folder, String... command) throws Exception {
        var process = new ProcessBuilder(command).directory(folder.toFile());
        var started = process.redirectErrorStream(true).start();
        try (var out = started.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
