package io.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Every `./faultline` command of the README works as it is printed: a shell runs it with the
/// packaged jars and default options. It must end with the exit code that its comment names, or
/// else with 0. On the pages about applications, a command must also print what the page shows.
class DocumentedCommandsTest {

    private static final Path CHECKOUT_ROOT = Path.of("../..").toAbsolutePath().normalize();

    /// On a line of a block, perhaps after a prompt, or in backquotes.
    private static final Pattern COMMAND_PATTERN =
            Pattern.compile("(?m)(?<=^|^\\$ )\\./faultline .*$|(?<=`)\\./faultline [^`]*");

    private static final Pattern EXIT_CODE_PATTERN = Pattern.compile("#.*exit code (\\d+)");

    private static final Pattern MAVEN_SETUP_PATTERN =
            Pattern.compile("```sh\n(\\./mvnw [^`]*)```");

    private static final Pattern OLDER_JDK_TEST_PATTERN =
            Pattern.compile("(?s)## Projects on an older JDK.*?```java\n(.*?)```");

    private static final Path JDK_17_HOME =
            Path.of("/usr/lib/jvm/java-17-openjdk-" + System.getProperty("os.arch"));

    private static final Path POSTGRES_HOME = Path.of("/usr/lib/postgresql/15");

    @TempDir private static Path installed;

    @BeforeAll
    static void unpack() throws Exception {
        var archive = Path.of("target", System.getProperty("archive") + ".tar.gz").toAbsolutePath();
        var tar = new ProcessBuilder("tar", "xzf", archive.toString(), "--strip-components=1");
        assertThat(tar.directory(installed.toFile()).start().waitFor()).isZero();
    }

    /// Only the `commands` part runs those after a prompt here; `TranscriptTest` runs them too.
    @Test
    @Tag("commands")
    @Tag("extended")
    void everyCommandOfTheReadmeEndsWithItsExitCode(@TempDir Path checkout) throws Exception {
        linkLauncherAndDocs(checkout);
        var readme = Files.readString(CHECKOUT_ROOT.resolve("README.md"));
        var commands =
                COMMAND_PATTERN
                        .matcher(readme)
                        .results()
                        .filter(command ->
                                Boolean.getBoolean("validation")
                                        || !readme.startsWith("$ ", command.start() - 2))
                        .map(MatchResult::group)
                        .map(command -> command.replace('\n', ' '))
                        .toList();
        assertThat(commands).hasSizeGreaterThan(2);
        for (var command : commands) {
            var expected = EXIT_CODE_PATTERN.matcher(command);
            runExpectingExitCode(
                    command, expected.find() ? Integer.parseInt(expected.group(1)) : 0, checkout);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("commands")
    @ValueSource(
            strings = {
                "applications",
                "guided-search",
                "root-cause",
                "entities",
                "protocol-tutorial",
                "protocol-failures",
                "service-chains"
            })
    void everyExamplePrintsWhatThePageShows(String page, @TempDir Path checkout) throws Exception {
        replayGuidePage(page, checkout, "");
    }

    /// Other builds of the servers and interpreters have other timings. The pages show Debian 12's.
    @ParameterizedTest
    @Tag("slow")
    @Tag("commands")
    @ValueSource(
            strings = {
                "application-tutorial",
                "checks",
                "clients",
                "hosts",
                "languages",
                "own-tests",
                "recovery",
                "services",
                "../reference/linux"
            })
    void everyNativeExamplePrintsWhatThePageShows(String page, @TempDir Path checkout)
            throws Exception {
        assumeTrue(Files.isDirectory(POSTGRES_HOME), "Debian 12's PostgreSQL 15 is not installed");
        replayGuidePage(page, checkout, "PATH=/usr/bin:$PATH; ");
    }

    /// Runs in a copy of the checkout, and installs into a temporary Maven repository that falls
    /// back to the user's. The wrapper stands in for `mvn`.
    @Test
    @Tag("slow")
    @Tag("commands")
    void theKernelsEntityExampleRunsInAProjectOutsideTheCheckout(@TempDir Path home)
            throws Exception {
        var checkout = Files.createDirectory(home.resolve("faultline"));
        runExpectingExitCode(
                "tar c -C '%s' --exclude=target --exclude=.git --exclude=./out . | tar x"
                        .formatted(CHECKOUT_ROOT),
                0,
                checkout);
        var readme = Files.readString(CHECKOUT_ROOT.resolve("simulation-kernel/README.md"));
        var setUp =
                MAVEN_SETUP_PATTERN.matcher(readme).results().findFirst().orElseThrow().group(1);
        var command =
                ConsolePage.parseSteps(readme).stream()
                        .map(ConsolePage.Command.class::cast)
                        .filter(it -> it.line().startsWith("mvn "))
                        .findFirst()
                        .orElseThrow();
        var environment =
                """
                set -e
                export MAVEN_OPTS='-Dmaven.repo.local=%s -Dmaven.repo.local.tail=%s'
                mvn() { ./mvnw "$@"; }
                """
                        .formatted(
                                home.resolve("repository"), System.getProperty("localRepository"));

        runExpectingExitCode(environment + setUp, 0, checkout);

        assertThat(runExpectingExitCode(environment + command.line(), 0, checkout))
                .endsWith(command.output());
    }

    /// The example service loses acknowledged writes unless it opens its file with `DSYNC`.
    @Test
    @Tag("slow")
    @Tag("commands")
    void aJUnitTestOnJdk17FailsForEachViolatedSeedAndPassesAfterTheFix(@TempDir Path project)
            throws Exception {
        assumeTrue(Files.isDirectory(JDK_17_HOME), "Debian's JDK 17 is not installed");
        var page = Files.readString(CHECKOUT_ROOT.resolve("docs/guide/junit.md"));
        var test =
                OLDER_JDK_TEST_PATTERN.matcher(page).results().findFirst().orElseThrow().group(1);
        Files.writeString(
                Files.createDirectories(project.resolve("src/test/java"))
                        .resolve("FaultsTest.java"),
                test);
        runExpectingExitCode(
                """
                set -e
                cp '%1$s/scenarios/distribution/src/test/resources/jdk-17/pom.xml' .
                example='%1$s/docs/examples/applications/my-service'
                mkdir -p src/main/java client
                cp "$example/Server.java" src/main/java
                cp "$example/Client.java" client
                sed 's|main: Server.java|project: ., main: Server|; s|Client.java|client/&|' "$example/my-service.yaml" >faultline.yaml
                """
                        .formatted(CHECKOUT_ROOT),
                0,
                project);
        var maven =
                "env -u FAULTLINE_JAVA_HOME JAVA_HOME='%s' PATH='%s':\"$PATH\" mvn -B -V test"
                        .formatted(JDK_17_HOME, installed);

        assertThat(runExpectingExitCode(maven, 1, project))
                .contains("Java version: 17", "Tests run: 3, Failures: 3, Errors: 0")
                .contains("no-acknowledged-write-lost", "faultline.yaml --seed 2");

        runExpectingExitCode(
                "sed -i 's/Option.APPEND/&, StandardOpenOption.DSYNC/' src/main/java/*",
                0,
                project);

        assertThat(runExpectingExitCode(maven, 0, project))
                .contains("Tests run: 3, Failures: 0, Errors: 0");
    }

    @Test
    void progressLinesAreIgnored() {
        assertThat(
                        new ConsolePage.Command("", 0, "HELD\n")
                                .matchesOutput(
                                        "running 9 % | 1s of 11s\njudging 1 462 events\nHELD\n"))
                .isTrue();
    }

    @Test
    void anEllipsisInExpectedOutputMatchesAnyLinesAndOtherLinesMustBeEqual() {
        var command = new ConsolePage.Command("", 0, "first\n…\nlast\n");
        assertThat(command.matchesOutput("first\nlast\n")).isTrue();
        assertThat(command.matchesOutput("first \nsecond\nthird\nlast\n")).isTrue();
        assertThat(command.matchesOutput("first\nnot last\n")).isFalse();
        assertThat(command.matchesOutput("first\nlast\nmore\n")).isFalse();
    }

    @Test
    void anEllipsisWithinATimeMatchesFurtherDigits() {
        var command = new ConsolePage.Command("", 0, "at 1.2…s\n");
        assertThat(command.matchesOutput("at 1.25s")).isTrue();
        assertThat(command.matchesOutput("at 1.35s")).isFalse();
    }

    private static void replayGuidePage(String page, Path checkout, String shellSetup)
            throws Exception {
        linkLauncherAndDocs(checkout);
        var steps =
                ConsolePage.parseSteps(
                        Files.readString(CHECKOUT_ROOT.resolve("docs/guide/" + page + ".md")));
        assertThat(steps).hasAtLeastOneElementOfType(ConsolePage.Command.class);
        for (var step : steps) {
            switch (step) {
                case ConsolePage.ShownFile(var name, var content) ->
                        Files.writeString(checkout.resolve(name), content);
                case ConsolePage.Command command -> {
                    var printed =
                            runExpectingExitCode(
                                    shellSetup + command.line(), command.exitCode(), checkout);
                    assertThat(command.matchesOutput(printed))
                            .as(
                                    "%s: %s%nshows:%n%s%nprints:%n%s",
                                    page, command.line(), command.output(), printed)
                            .isTrue();
                }
            }
        }
    }

    private static void linkLauncherAndDocs(Path checkout) throws IOException {
        Files.createSymbolicLink(checkout.resolve("faultline"), installed.resolve("faultline"));
        Files.createSymbolicLink(checkout.resolve("docs"), CHECKOUT_ROOT.resolve("docs"));
    }

    /// Returns standard output and error, with the launcher's path as a checkout has it.
    private static String runExpectingExitCode(String command, int exitCode, Path directory)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder("sh", "-c", command).directory(directory.toFile());
        builder.environment().put("FAULTLINE_JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .put("CI", "true"); // Otherwise a process outlives the test, to fill the AOT cache.
        var process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", command, said).isEqualTo(exitCode);
        var launcher = directory.relativize(installed).resolve("faultline");
        return said.replace(launcher.toString(), "./faultline");
    }
}
