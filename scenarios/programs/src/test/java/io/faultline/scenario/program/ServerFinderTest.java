package io.faultline.scenario.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.scenario.format.Literal;
import io.faultline.scenario.service.ServerInstallation;
import io.faultline.scenario.service.ServerSettings;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.BuildEnvironment;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Where a server is found. Scripts stand for the programs.
class ServerFinderTest {
    @TempDir Path place;
    private final List<String> progressMessages = new ArrayList<>();

    private Path writeScript(String name, String body) throws IOException {
        var file = place.toRealPath().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\nPATH=/usr/bin:/bin\n" + body + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /// Creates an environment with a server of version 7.4.1, and counts its calls.
    private void installFakeMicromamba() throws IOException {
        var server = writeScript("package/redis-server", "echo Redis server v=7.4.1");
        writeScript(
                "bin/micromamba",
                "echo \"$@\" >> %s/calls; echo Linking; mkdir -p $4/bin; cp %s $4/bin"
                        .formatted(place, server));
    }

    private ServerFinder finder() {
        return new ServerFinder(
                new BuildEnvironment(Map.of("PATH", place.resolve("bin").toString())),
                place.resolve("conda"),
                progressMessages::add);
    }

    private static ServerSettings settings(Path path, String version) {
        return new ServerSettings(
                Optional.ofNullable(path).map(Path::toString),
                Optional.ofNullable(version).map(Literal::new),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private ServerInstallation find(Path path, String version) {
        return finder().find(
                        ServiceKind.REDIS.nativeServer().orElseThrow().installationSource(),
                        settings(path, version));
    }

    @Test
    void anExplicitPathIsPreferredToAnInstalledServerAndBothToConda() throws IOException {
        installFakeMicromamba();
        writeScript("bin/valkey-server", "echo Valkey server v=8.1.2");
        var own = writeScript("own/bin/redis-server", "echo Valkey server v=9.0.0");

        assertThat(find(own, null)).hasToString("Valkey 9.0.0");
        assertThat(find(own.getParent().getParent(), null).executable()).isEqualTo(own);
        assertThat(find(null, null)).hasToString("Valkey 8.1.2");
        assertThat(place.resolve("calls")).doesNotExist();
    }

    @Test
    void valkeyIsNeverReplacedByRedis() throws IOException {
        writeScript("bin/redis-server", "echo Redis server v=8.8.0");
        writeScript("bin/valkey-server", "echo Valkey server v=9.1.0");
        var origin = ServiceKind.VALKEY.nativeServer().orElseThrow().installationSource();

        assertThat(finder().find(origin, settings(null, null))).hasToString("Valkey 9.1.0");
        assertThat(find(null, null)).hasToString("Redis 8.8.0");
    }

    @Test
    void anotherVersionIsInstalledOnceFromCondaForgeWithProgress() throws IOException {
        installFakeMicromamba();
        writeScript("bin/redis-server", "echo Redis server v=7.40.0");

        assertThat(List.of(find(null, "7.4"), find(null, "7.4")))
                .allMatch(it -> it.version().equals("7.4.1"));
        assertThat(Files.readAllLines(place.resolve("calls")))
                .singleElement()
                .asString()
                .endsWith("--override-channels --channel conda-forge redis-server=7.4");
        assertThat(progressMessages)
                .anyMatch(line -> line.startsWith("installing redis-server=7.4"))
                .contains("  Linking");
    }

    @Test
    void aFailedInstallationIsQuotedAndNotUsedLater() throws IOException {
        writeScript("bin/conda", "mkdir -p $4/bin; echo nothing provides it; exit 1");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> find(null, "7.4"))
                .withMessageContainingAll(
                        "conda cannot install redis-server=7.4", "nothing provides it");
        installFakeMicromamba();
        assertThat(find(null, "7.4")).hasToString("Redis 7.4.1");
    }

    @Test
    void aPathWithAnotherVersionOrProgramIsAnError() throws IOException {
        var own = writeScript("own/redis-server", "echo Redis server v=6.2.0");
        var broken = writeScript("own/broken", "exit 127");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> find(own, "7"))
                .withMessageContaining("is Redis 6.2.0, not version 7");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> find(broken, null))
                .withMessageContaining("is not an installation of Redis");
    }
}
