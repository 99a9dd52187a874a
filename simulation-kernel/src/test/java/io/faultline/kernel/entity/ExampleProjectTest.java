package io.faultline.kernel.entity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// The entities in the kernel's README are those of `docs/examples/entities`, and print what the
/// README shows. `DocumentedCommandsTest` builds that project with Maven.
class ExampleProjectTest {

    private static final Path PROJECT = Path.of("../docs/examples/entities");

    @Test
    @Tag("extended")
    void theEntitiesPrintWhatTheReadmeShows(@TempDir Path classes) throws Exception {
        var source = readmeCodeBlock("java\n");
        assertThat(PROJECT.resolve("src/main/java/Heartbeats.java")).hasContent(source);
        Compilation.into(classes, source).clean();

        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
        var process =
                new ProcessBuilder(java, "-cp", classPath, "Heartbeats")
                        .redirectErrorStream(true)
                        .start();
        var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(printed).isZero();
        assertThat(printed)
                .isEqualToNormalizingNewlines(readmeCodeBlock("console\n\\$ mvn [^\n]*\n"));
    }

    @Test
    void thePomExcerptIsPartOfTheProject() throws IOException {
        assertThat(Files.readString(PROJECT.resolve("pom.xml")))
                .contains(readmeCodeBlock("xml\n").indent(2).replace("  \n", "\n"));
    }

    /// These are for users to copy, so they cannot refer to the version of the build.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "simulation-kernel/README.md",
                "docs/guide/junit.md",
                "docs/examples/entities/pom.xml",
                "docs/examples/extensions/pom.xml",
                "docs/examples/extensions/build.gradle.kts"
            })
    void everyExampleUsesTheCurrentVersion(String file) throws IOException {
        var version = firstMatch("<revision>(.*?)</revision>", Path.of("../pom.xml"));
        var mention =
                Pattern.compile(
                        "(?:faultline-\\w+</artifactId><version>|<faultline.version>|val faultline"
                                + " = \")([^<$\"]+)");

        assertThat(
                        mention.matcher(Files.readString(Path.of("..", file)))
                                .results()
                                .map(it -> it.group(1)))
                .containsOnly(version);
    }

    /// The rest of the first code block that begins with a pattern.
    private static String readmeCodeBlock(String start) throws IOException {
        return firstMatch(
                "(?s)## Your own project.*?```" + start + "(.*?)```", Path.of("README.md"));
    }

    private static String firstMatch(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
