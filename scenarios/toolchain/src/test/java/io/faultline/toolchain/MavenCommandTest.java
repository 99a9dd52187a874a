package io.faultline.toolchain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Which Maven resolves libraries and builds projects without a wrapper.
class MavenCommandTest {

    @TempDir private Path directory;

    @Test
    void theInstalledMavenIsPreferredToAWrapperInAParentDirectory() throws IOException {
        var below = Files.createDirectory(directory.resolve("sim"));
        var environment =
                new BuildEnvironment(Map.of("PATH", directory.toString()), List.of(below));
        var wrapper = Files.createFile(directory.resolve("mvnw"));
        assertThat(MavenCommand.find(environment))
                .contains(new MavenCommand(List.of("sh", wrapper.toString()), directory));
        assertThat(MavenCommand.find(new BuildEnvironment(Map.of())).orElseThrow().directory())
                .isNotEqualTo(directory);
        var installed = Files.createFile(directory.resolve("mvn"));
        assertThat(installed.toFile().setExecutable(true)).isTrue();
        assertThat(MavenCommand.find(environment).orElseThrow().words())
                .containsExactly(installed.toString());
    }

    @Test
    void withoutMavenAWrapperIsAlwaysFoundInACheckout() {
        assertThat(
                        MavenCommand.find(new BuildEnvironment(Map.of()))
                                .orElseThrow()
                                .words()
                                .getLast())
                .endsWith("mvnw");
    }
}
