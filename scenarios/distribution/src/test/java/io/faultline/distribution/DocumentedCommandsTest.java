package io.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Every `./faultline` command of these pages works as it is printed: a shell runs it with the
/// packaged jars and default options. It must end with the exit code that its comment names, or
/// else with 0.
class DocumentedCommandsTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /// On a line of a block, perhaps after a prompt, or in backquotes.
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?<=^|^\\$ )\\./faultline .*$|(?<=`)\\./faultline [^`]*");

    private static final Pattern EXIT_CODE = Pattern.compile("#.*exit code (\\d+)");

    @TempDir private static Path installed;

    @BeforeAll
    static void unpack() throws Exception {
        var archive = Path.of("target", System.getProperty("archive") + ".tar.gz").toAbsolutePath();
        var tar = new ProcessBuilder("tar", "xzf", archive.toString(), "--strip-components=1");
        assertThat(tar.directory(installed.toFile()).start().waitFor()).isZero();
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @ValueSource(strings = {"README.md", "docs/guide/applications.md"})
    void everyCommandEndsWithItsExitCode(String page, @TempDir Path checkout) throws Exception {
        Files.createSymbolicLink(checkout.resolve("faultline"), installed.resolve("faultline"));
        Files.createSymbolicLink(checkout.resolve("docs"), ROOT.resolve("docs"));
        var commands =
                COMMAND.matcher(Files.readString(ROOT.resolve(page)))
                        .results()
                        .map(MatchResult::group)
                        .map(command -> command.replace('\n', ' '))
                        .toList();
        assertThat(commands).hasSizeGreaterThan(3);
        for (var command : commands) {
            run(command, checkout);
        }
    }

    private static void run(String command, Path directory)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder("sh", "-c", command).directory(directory.toFile());
        builder.environment().put("FAULTLINE_JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .put("CI", "true"); // Otherwise a process outlives the test, to fill the AOT cache.
        var process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var expected = EXIT_CODE.matcher(command);
        assertThat(process.waitFor())
                .as("%s%n%s", command, said)
                .isEqualTo(expected.find() ? Integer.parseInt(expected.group(1)) : 0);
    }
}
