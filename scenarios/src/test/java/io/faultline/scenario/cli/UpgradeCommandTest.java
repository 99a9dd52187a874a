package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// A crash that only `faultline/v1` ends, and that nobody asks whether all others stop for it.
class UpgradeCommandTest {

    private static final String V1_SCENARIO =
            """
            # what we saw in May
            apiVersion: faultline/v1   # the old one
            name: may
            topology: { partitions: 5 }
            protocol:
              detector: heartbeat-timeout
              # they are patient
            phases: { chaos: 20s, quiet: 10s }
            faults:
              - at: 1s
                crash: { partitions: [P3] }
            expect: { sometimes: [recovery-completed] }
            """;

    @TempDir private Path folder;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("may.yaml"), V1_SCENARIO);
    }

    @Test
    void anOldDefaultThatAffectsTheVerdictIsAddedAndOtherTextIsKept() throws IOException {
        var upgraded = Cli.run("upgrade", file.toString());

        assertThat(upgraded.code()).isZero();
        assertThat(upgraded.out())
                .isEqualTo(
                        V1_SCENARIO
                                .replace("faultline/v1 ", "faultline/v2 ")
                                .replace("timeout\n", "timeout\n  recovery: { starts: any }\n"));
        assertThat(upgraded.err())
                .isEqualTo(
                        "faultline: added protocol.recovery.starts: any, which was the default in"
                                + " faultline/v1\n");
        assertThat(file).hasContent(V1_SCENARIO);
    }

    @Test
    void anExactUpgradeAddsMoreOldDefaultsAndKeepsTheFingerprint() throws IOException {
        var upgraded = Cli.run("upgrade", file.toString(), "--exact", "--in-place");

        assertThat(upgraded.out()).isEmpty();
        assertThat(Files.readString(file)).contains("stops: all", "starts: any");
        assertThat(fingerprint(file))
                .isEqualTo(fingerprint(Files.writeString(write("old"), V1_SCENARIO)));
    }

    @Test
    void yamlAnchorsAndAliasesArePreserved() throws IOException {
        var old =
                V1_SCENARIO
                        .replace("chaos: 20s, quiet: 10s", "chaos: &long 20s, quiet: *long")
                        .replace("{ sometimes: [recovery-completed] }", "\n  slo: *long");
        var before = fingerprint(Files.writeString(file, old));

        assertThat(Cli.run("upgrade", file.toString(), "--exact", "--in-place").code()).isZero();
        assertThat(Files.readString(file)).contains("faultline/v2", "quiet: *long", "slo: *long");
        assertThat(fingerprint(file)).isEqualTo(before);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theFileKeepsItsPermissions() throws IOException {
        var mode = PosixFilePermissions.fromString("rw-r-----");
        Files.setPosixFilePermissions(file, mode);

        assertThat(Cli.run("upgrade", file.toString(), "--in-place").code()).isZero();
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(mode);
    }

    @Test
    void aFileOfTheNewestVersionIsLeftAlone() throws IOException {
        Cli.run("upgrade", file.toString(), "--in-place");
        var upgraded = Files.readString(file);

        var again = Cli.run("upgrade", file.toString(), "--in-place");
        assertThat(again.code()).isZero();
        assertThat(again.err()).contains("already uses faultline/v2");
        assertThat(file).hasContent(upgraded);
    }

    @Test
    void builtInScenariosOverridesAndMissingFilesAreRejected() {
        assertThat(Cli.run("upgrade", "three-regions", "--in-place").code()).isEqualTo(64);
        assertThat(Cli.run("upgrade", file.toString(), "--set", "seed=2").code()).isEqualTo(64);
        assertThat(Cli.run("upgrade", folder.resolve("june.yaml").toString()).code()).isEqualTo(66);
    }

    private Path write(String name) {
        return folder.resolve(name + ".yaml");
    }

    private String fingerprint(Path scenario) {
        var run = Cli.run("run", scenario.toString(), "--out", folder.resolve("out").toString());
        return run.out().replaceFirst("(?s).*fingerprint (\\w+).*", "$1");
    }
}
