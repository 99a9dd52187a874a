package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Browser;
import io.faultline.report.Tab;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.ShellWords;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Every kind of page, as a user gets it: made by the command line in a working directory, and
/// opened in a browser.
@Tag("slow")
@Tag("commands")
class SiteTest {
    private static final int PHONE = 390;
    private static final int DESKTOP = 1280;
    private static final int SCREEN_HEIGHT = 800;
    private static final int MAX_SCREENS = 4;
    private static final int LAST_VERDICT = 4;
    private static final Path EXAMPLES = Path.of("../docs/examples").toAbsolutePath().normalize();
    private static final Pattern NUMBER = Pattern.compile("\\d+([. ]\\d+)*");
    private static final String MODEL = "run failures/load-transfer";
    private static final String ENTITIES =
            "run " + EXAMPLES + "/protocols/shards/shards.yaml --set takeover=1500ms";

    @TempDir private static Path directory;
    private static Browser browser;

    /// The commands that were run, without their numbers.
    private static final Set<String> TRIED = new HashSet<>();

    /// The launcher is not in the working directory. It shortens the analyses.
    @BeforeAll
    static void start() throws IOException, InterruptedException {
        browser = Browser.start();
        var launcher = Files.createDirectory(directory.resolve("bin")).resolve("faultline");
        Files.writeString(
                launcher,
                """
                #!/bin/sh
                case $1 in explain|shrink) set -- "$@" --budget 2s;; esac
                exec %s "$@"
                """
                        .formatted(
                                ShellWords.joined(
                                        List.of(
                                                Path.of(
                                                                System.getProperty("java.home"),
                                                                "bin",
                                                                "java")
                                                        .toString(),
                                                "-D" + Launcher.COMMAND_PROPERTY + "=bin/faultline",
                                                "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
                                                "--enable-native-access=ALL-UNNAMED",
                                                "-cp",
                                                System.getProperty("java.class.path"),
                                                Main.class.getName()))));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        faultline("init --entities");
        faultline("init --from " + EXAMPLES + "/timeouts/slow-disk.txt");
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    private static ProcessBuilder shell(String command) {
        var shell =
                new ProcessBuilder("sh", "-c", "exec " + command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true);
        shell.environment().keySet().removeAll(Set.of("DISPLAY", "WAYLAND_DISPLAY"));
        return shell;
    }

    private static String run(String command) throws IOException, InterruptedException {
        var process = shell(command).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(command + "\n" + output).isBetween(0, LAST_VERDICT);
        return output;
    }

    private static String faultline(String arguments) throws IOException, InterruptedException {
        return run("bin/faultline " + arguments);
    }

    private static Path pageIn(String output) {
        return directory.resolve(
                Pattern.compile("(?m)^results: (.*)")
                        .matcher(output)
                        .results()
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(output))
                        .group(1));
    }

    static List<String> commands() {
        return List.of(
                MODEL,
                ENTITIES + " --set shards=300",
                "run three-regions -v",
                "run " + EXAMPLES + "/applications/shop/shop.yaml --seed 1",
                "run " + EXAMPLES + "/outages/jussi.yaml",
                "explain failures/load-transfer",
                "shrink failures/load-transfer",
                "search my-protocol/my-protocol.yaml --set sync=false --seeds 1..30",
                "search my-protocol/my-protocol.yaml --set sync=false --seeds 1..15 --guided",
                "sweep three-regions --vary suspect=1s,1500ms,2s,4s --repeat 3",
                "tune timeouts.yaml",
                "tune three-regions --goal 'detection.latency p99<5s' --vary suspect=1s,2s --vary"
                        + " failure=4s,5s --repeat 3 --confirm 3",
                "estimate chaos/random-crash --event 2-down --runs 20 --repeat 3");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void aPageIsShortWorksAgreesWithTheTerminalAndCanBeRestored(String command)
            throws IOException, InterruptedException {
        var output = faultline(command);
        var page = pageIn(output);
        try (var tab = browser.open(page, DESKTOP, false)) {
            var headline =
                    String.join(
                            " ",
                            tab.texts(
                                    "[...document.querySelectorAll('.banner :is(h1, .why)')].map(it"
                                            + " => it.textContent)"));
            assertThat(numbers(headline)).as(headline + "\n" + output).isSubsetOf(numbers(output));
        }
        assertThat(links(page)).containsKey("All results");
        try (var files = Files.walk(page.getParent())) {
            for (var other : files.filter(it -> it.toString().endsWith(".html")).toList()) {
                check(other);
            }
        }

        Files.delete(page);
        assertThat(faultline("open " + page.getParent())).contains(page.toString());
        check(page);
    }

    @Test
    void aComparisonAndAScenarioHavePagesToo() throws IOException, InterruptedException {
        faultline(
                "compare %s %s --page compare.html"
                        .formatted(
                                pageIn(faultline(MODEL)).getParent(),
                                pageIn(faultline(MODEL + " --seed 2")).getParent()));
        faultline("scenario show three-regions --page scenario.html");
        check(directory.resolve("compare.html"));
        check(directory.resolve("scenario.html"));
    }

    @Test
    void aRunItsExplanationAndItsShrunkVersionLinkToEachOther()
            throws IOException, InterruptedException {
        var pages = new LinkedHashMap<String, Path>();
        pages.put("Run", pageIn(faultline("run failures/half-lost")));
        pages.put("Explanation", pageIn(faultline("explain failures/half-lost")));
        pages.put("Shrunk scenario", pageIn(faultline("shrink failures/half-lost")));
        pages.forEach((title, page) ->
                pages.forEach((otherTitle, other) -> {
                    if (!other.equals(page)) {
                        assertThat(links(page)).as(title).containsEntry(otherTitle, other);
                    }
                }));
        assertThat(links(pageIn(faultline("run failures/half-lost --set topology.entities=7"))))
                .containsOnlyKeys("All results");
    }

    @Test
    void theIndexSaysWhatWasSetVariedViolatedAndChosen() throws IOException, InterruptedException {
        faultline(ENTITIES.replace("run ", "sweep ") + " --vary timeout=1s,5s --repeat 1");
        faultline(
                "tune three-regions --goal 'detection.latency p99<5s' --vary failure=4s,5s --repeat"
                        + " 3 --confirm 3");
        assertThat(directory.resolve("out/index.html"))
                .content()
                .contains(
                        "--set takeover=1500ms",
                        "varied: timeout",
                        "violated: never cascade",
                        "chosen: failure=4s");
        check(directory.resolve("out/index.html"));
    }

    static Stream<String> cascades() {
        return IntStream.of(12, 300, Boolean.getBoolean("validation") ? 100_000 : 1_000)
                .boxed()
                .flatMap(it ->
                        Stream.of(
                                ENTITIES + " --set shards=" + it,
                                MODEL
                                        + " --set topology.partitions=%s --set topology.entities=%s"
                                                .formatted(it, it * 1000L)));
    }

    @ParameterizedTest
    @MethodSource("cascades")
    void theFirstFalselyFailedShardAndItsTakeoverAreShownWithoutASearch(String command)
            throws IOException, InterruptedException {
        var output = faultline(command);
        var shard =
                Pattern.compile("(\\w+) (was taking over|had been busy)")
                        .matcher(output)
                        .results()
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(output))
                        .group(1);
        try (var tab = browser.open(pageIn(output), DESKTOP, false)) {
            var labels =
                    tab.texts(
                            "[...document.querySelectorAll('.stage svg.lanes text, #tracks > .lane"
                                    + " :is(span, text)')].map(it => it.textContent)");
            assertThat(labels.stream().filter(it -> it.matches("P\\d+|shard\\d+")).limit(3))
                    .contains(shard);
            assertThat(
                            labels.stream()
                                    .dropWhile(it -> !it.equals(shard))
                                    .skip(1)
                                    .takeWhile(it -> !it.matches("P\\d+|shard\\d+")))
                    .anyMatch(it -> it.matches("takes over .*|busy in takeOver"));

            tab.click("rect.f-busy:not(.sign *)");
            tab.evaluate(
                    "new Promise(done => requestAnimationFrame(() =>"
                            + " requestAnimationFrame(done)))");
            assertThat(tab.evaluate("document.querySelector('.tip').textContent").stringValue())
                    .contains("although it was up");
            assertThat(
                            tab.evaluate(
                                            "document.querySelector('.tip').getBoundingClientRect().top"
                                                + " - document.querySelector('rect.f-busy:not(.sign"
                                                + " *)').getBoundingClientRect().top")
                                    .doubleValue())
                    .isBetween(0.0, 40.0);
        }
    }

    private static Set<String> numbers(String text) {
        return NUMBER.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static Map<String, Path> links(Path page) {
        try (var tab = browser.open(page, DESKTOP, false)) {
            return tab
                    .texts(
                            "[...document.querySelectorAll('nav a')].map(it => it.textContent + '|'"
                                    + " + it.href)")
                    .stream()
                    .map(it -> it.split("\\|"))
                    .collect(Collectors.toMap(it -> it[0], it -> Path.of(URI.create(it[1]))));
        }
    }

    private static void check(Path page) throws IOException, InterruptedException {
        for (int width : List.of(PHONE, DESKTOP)) {
            try (var tab = browser.open(page, width, false)) {
                if (width == DESKTOP) {
                    assertThat(tab.evaluate("document.documentElement.scrollHeight").intValue())
                            .as("the height of %s", page)
                            .isLessThanOrEqualTo(MAX_SCREENS * SCREEN_HEIGHT);
                    checkLinks(page, tab);
                    runCommands(tab);
                }
                tab.evaluate(
                        "document.querySelectorAll('details:not(.sequence details)').forEach(it =>"
                                + " it.open = true)");
                assertThat(tab.consoleErrors()).as("%s", page).isEmpty();
                assertThat(tab.clippedElements()).as("%s at %s", page, width).isEmpty();
                assertThat(tab.overlappingLabels()).as("%s at %s", page, width).isEmpty();
            }
        }
    }

    /// The script of a timeline resolves the links to its moments.
    private static void checkLinks(Path page, Tab tab) {
        for (var link :
                tab.texts(
                        "[...document.querySelectorAll('a[href]:not([download])')].map(it =>"
                                + " it.getAttribute('href')).filter(it =>"
                                + " !/^#(\\d-)?(event|at|found)-/.test(it))")) {
            var target = page.toUri().resolve(link);
            var file = Path.of(target.getPath());
            assertThat(file).as("%s in %s", link, page).exists();
            if (target.getFragment() != null) {
                assertThat(file).content().contains("id=\"" + target.getFragment() + "\"");
            }
        }
    }

    private static void runCommands(Tab tab) throws IOException, InterruptedException {
        for (var command :
                tab.texts(
                        "[...document.querySelectorAll('.command code')].map(it =>"
                                + " it.textContent)")) {
            if (!TRIED.add(NUMBER.matcher(command).replaceAll(""))) {
                continue;
            }
            if (!command.contains(" --debug ")) {
                run(command);
                continue;
            }
            // It waits for a debugger.
            var process = shell(command).start();
            try (var lines = process.inputReader().lines()) {
                assertThat(
                                lines.anyMatch(it ->
                                        it.contains("127.0.0.1:") || it.contains("localhost:")))
                        .as(command)
                        .isTrue();
            } finally {
                process.descendants().forEach(ProcessHandle::destroy);
                process.destroy();
            }
        }
    }
}
