package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.cli.Main;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the commands of these pages print is what the pages show.
///
/// A block of YAML or CSV below a line such as `shop.yaml:`, in backquotes, is a file. A block
/// `console` has a command behind `$`, perhaps with its exit code in a comment, and what it prints;
/// a line `…` stands for any lines. The commands of a page run one after the other in one folder.
/// `-Dgolden=write` writes what they print into the page, as many lines before and after `…` as
/// there were.
public class TranscriptTest {

    private static final Pattern FILE_OR_COMMAND_BLOCK =
            Pattern.compile(
                    "(?ms)^`([a-z0-9-]+\\.(?:yaml|csv))`:\\n\\n```(?:yaml|csv)\\n(.*?)^```$"
                            + "|^```console\\n\\$ \\./faultline ([^\\n#]+?)(?: +# exit code"
                            + " (\\d+))?\\n(.*?)^```$");

    private static final Pattern SCENARIO_BLOCK =
            Pattern.compile("(?s)```yaml\n(apiVersion: faultline/v2\n.*?)```");
    private static final Pattern SHELL_WORD = Pattern.compile("(?:'[^']*'|[^\\s'])+");

    /// A command in a block of its own, up to its comment.
    private static final Pattern PLAIN_COMMAND = Pattern.compile("(?m)^\\./faultline ([^#\\n]+)");

    /// Every block counts, lest the end of one is taken for the beginning of another.
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");

    private static final Pattern SEED_COUNT_ARGUMENT = Pattern.compile("(?<=--seeds 1\\.\\.)\\d+");
    private static final Pattern REPEAT_COUNT_ARGUMENT = Pattern.compile("(?<=--repeat )\\d+");
    private static final Path ROOT = Path.of("..");
    private static final String README = "README.md";
    private static final Set<String> TRANSCRIPTS =
            Set.of(
                    README,
                    "docs/guide/getting-started.md",
                    "docs/guide/impact.md",
                    "docs/guide/measured-data.md",
                    "docs/guide/remedies.md",
                    "docs/guide/timeouts.md",
                    "docs/guide/tutorial.md");

    /// Stands before the pages whose commands show what they print.
    private static final String TRANSCRIPT_PREFIX = "shown:";

    /// The system property that lists the commands that are not run.
    private static final String SKIPPED_COMMANDS = "transcript.skip";

    @TempDir private static Path folder;

    @Test
    void theQuickCommandsOfTheReadmePrintWhatItShows() throws Exception {
        assertTranscripts(List.of(README), "-D" + SKIPPED_COMMANDS + "=explain,tune");
    }

    @Test
    @Tag("extended")
    void allCommandsOfTheReadmeAndTheGuidePrintWhatTheyShow() throws Exception {
        assertTranscripts(TRANSCRIPTS.stream().sorted().toList());
    }

    /// One JVM runs all these pages, since a warm one is faster.
    private static void assertTranscripts(List<String> names, String... jvmOptions)
            throws Exception {
        runPages(
                names.stream()
                        .map(name -> TRANSCRIPT_PREFIX + ROOT.resolve(name).toAbsolutePath())
                        .toList(),
                jvmOptions);
        assertThat(names).isNotEmpty().allSatisfy(TranscriptTest::assertShowsActualOutput);
    }

    private static void runPages(List<String> pages, String... jvmOptions) throws Exception {
        var work = Files.createDirectories(folder.resolve("work"));
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:CompileThresholdScaling=0.1",
                                "-XX:+UseCompactObjectHeaders",
                                "-XX:+UseParallelGC",
                                "--add-exports",
                                "java.base/jdk.internal.vm=ALL-UNNAMED",
                                "-cp",
                                absoluteClassPath(System.getProperty("java.class.path"))));
        command.addAll(List.of(jvmOptions));
        command.add(Pages.class.getName());
        command.addAll(pages);
        var program =
                new ProcessBuilder(command)
                        .directory(work.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log.txt").toFile())
                        .start();
        assertThat(program.waitFor(10, TimeUnit.MINUTES)).isTrue();
        assertThat(program.exitValue()).as(Golden.read(folder.resolve("log.txt"))).isZero();
    }

    /// These pages need jars that are built after this module, or real systems.
    private static boolean needsOtherJars(Path page) {
        return page.toString().matches(".*(extensions|examples/applications).*")
                || isIncidentOfAProgram(page);
    }

    /// `KnownDefectsTest` runs these.
    private static boolean isIncidentOfAProgram(Path page) {
        return page.getParent().endsWith("incidents")
                && Golden.read(page).contains("docs/examples/applications/");
    }

    private static void assertShowsActualOutput(String name) {
        var file = ROOT.resolve(name);
        var actual = Golden.read(folder.resolve(file.getFileName()));
        if (Golden.isWriting()) {
            Golden.write(file, actual);
        }
        assertThat(Golden.read(file)).as("%s; rewrite with -Dgolden=write", file).isEqualTo(actual);
    }

    /// With two seeds, one in a cell, or few runs of an estimate, lest it take minutes.
    @Test
    @Tag("slow")
    @Tag("commands")
    void theCommandsOfPagesWithoutTranscriptsWorkInSequence() throws Exception {
        var pages =
                DocumentationTest.pages().stream()
                        .filter(page ->
                                !needsOtherJars(page)
                                        && !plainCommands(Golden.read(page)).isEmpty())
                        .map(page -> page.toAbsolutePath().toString())
                        .toList();
        assertThat(pages).hasSizeGreaterThan(5);
        runPages(pages);
    }

    private static List<String> plainCommands(String page) {
        return CODE_BLOCK
                .matcher(page)
                .results()
                .filter(block -> block.group(1).isEmpty())
                .flatMap(block -> PLAIN_COMMAND.matcher(block.group(2)).results())
                .map(command ->
                        SEED_COUNT_ARGUMENT.matcher(command.group(1).strip()).replaceAll("2"))
                .map(command -> REPEAT_COUNT_ARGUMENT.matcher(command).replaceAll("1"))
                .map(command -> command.startsWith("estimate") ? command + " --runs 20" : command)
                .toList();
    }

    /// As a shell reads them; single quotes are all that pages need.
    public static String[] splitShellWords(String command) {
        return SHELL_WORD
                .matcher(command)
                .results()
                .map(word -> word.group().replace("'", ""))
                .toArray(String[]::new);
    }

    private static String absoluteClassPath(String classPath) {
        return String.join(
                File.pathSeparator,
                List.of(classPath.split(File.pathSeparator)).stream()
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .toList());
    }

    /// Runs the commands of pages in the working folder, which is empty before each page. The
    /// folder above it gets the pages with what their commands print.
    static final class Pages {

        private Pages() {}

        public static void main(String[] pages) throws IOException {
            for (var name : pages) {
                System.out.println(name);
                clear(Path.of(""));
                var file = Path.of(name.replaceFirst("^" + TRANSCRIPT_PREFIX, ""));
                if (file.endsWith("../" + README)) {
                    copyExample(file.getParent(), "protocols/shards");
                    copyExample(file.getParent(), "timeouts");
                } else if (file.endsWith("guide/timeouts.md")) {
                    copyExample(file.resolveSibling("../.."), "timeouts");
                } else if (file.endsWith("guide/results.md")) {
                    copyExample(file.resolveSibling("../.."), "protocols/raft");
                }
                var page = Golden.read(file);
                // The plain commands of a page may need the files of its transcript.
                var transcript =
                        TRANSCRIPTS.stream().anyMatch(it -> file.endsWith("../" + it))
                                ? Transcript.withActualOutput(page)
                                : page;
                if (name.startsWith(TRANSCRIPT_PREFIX)) {
                    Golden.write(ROOT.resolve(file.getFileName()), transcript);
                } else {
                    PlainCommands.run(page);
                }
            }
        }

        private static void copyExample(Path checkout, String name) throws IOException {
            var example = Files.createDirectories(Path.of("docs/examples", name));
            try (var files = Files.list(checkout.resolve("docs/examples").resolve(name))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(file, example.resolve(file.getFileName()));
                }
            }
        }

        private static void clear(Path folder) throws IOException {
            try (var files = Files.list(folder)) {
                for (var file : files.toList()) {
                    if (Files.isDirectory(file)) {
                        clear(file);
                    }
                    Files.delete(file);
                }
            }
        }
    }

    /// The plain commands of a page. `YOUR-FILE.yaml` is its scenario.
    private static final class PlainCommands {

        /// From here on an exit code is no verdict.
        private static final int MIN_ERROR_EXIT_CODE = 64;

        static void run(String page) throws IOException {
            var scenario = SCENARIO_BLOCK.matcher(page);
            if (scenario.find()) {
                Files.writeString(Path.of("YOUR-FILE.yaml"), scenario.group(1));
            }
            var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            for (var command : plainCommands(page)) {
                var words = splitShellWords(command);
                if (words[0].equals("open")) { // no browser here; but there must be a page
                    if (!Files.exists(Path.of(words.length == 1 ? "out" : words[1]))) {
                        throw new IllegalStateException(command + ": there is no such page");
                    }
                } else if (words[0].equals("watch")) { // it never ends; WatchSearchTest runs it
                    if (!Files.exists(Path.of(words[1]))) {
                        throw new IllegalStateException(command + ": there is no such scenario");
                    }
                } else if (Main.run(out, out, words) >= MIN_ERROR_EXIT_CODE) {
                    throw new IllegalStateException(command + " does not work");
                }
            }
        }
    }

    /// A page with what its commands print.
    private static final class Transcript {

        static String withActualOutput(String page) {
            return FILE_OR_COMMAND_BLOCK.matcher(page).replaceAll(Transcript::runStep);
        }

        private static String runStep(MatchResult step) {
            if (step.group(1) != null) {
                Golden.write(Path.of(step.group(1)), step.group(2));
                return Matcher.quoteReplacement(step.group());
            }
            var words = splitShellWords(step.group(3));
            if (List.of(System.getProperty(SKIPPED_COMMANDS, "").split(",")).contains(words[0])) {
                return Matcher.quoteReplacement(step.group());
            }
            var printed = new StringWriter();
            var out = new PrintWriter(printed);
            int code = Main.run(out, out, withoutProgress(words));
            return Matcher.quoteReplacement(
                    "```console\n$ ./faultline "
                            + step.group(3)
                            + (code == 0 ? "" : "  # exit code " + code)
                            + "\n"
                            + shortenLikeShown(printed.toString(), step.group(5))
                            + "```");
        }

        /// Progress depends on how fast the machine is.
        private static String[] withoutProgress(String[] words) {
            var command = Main.commands().getSubcommands().get(words[0]).getCommandSpec();
            var silence =
                    Stream.of("--progress=none")
                            .filter(_ -> command.findOption("--progress") != null);
            return Stream.concat(Stream.of(words), silence).toArray(String[]::new);
        }

        /// As many lines from the start and from the end as the page has. An excerpt between two
        /// gaps is found by its first line.
        private static String shortenLikeShown(String printed, String shown) {
            var lines = printed.lines().map(String::stripTrailing).toList();
            var before = shown.lines().toList();
            int gap = before.indexOf("…");
            int lastGap = before.lastIndexOf("…");
            int last = before.size() - lastGap - 1;
            if (gap < 0 || gap + last >= lines.size()) {
                return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
            }
            return String.join("\n", lines.subList(0, gap))
                    + (gap == 0 ? "" : "\n")
                    + "…\n"
                    + (gap == lastGap ? "" : excerpt(lines, before.subList(gap + 1, lastGap)))
                    + String.join("\n", lines.subList(lines.size() - last, lines.size()))
                    + (last == 0 ? "" : "\n");
        }

        private static String excerpt(List<String> lines, List<String> shown) {
            int start = Math.max(0, lines.indexOf(shown.getFirst()));
            int end = Math.min(lines.size(), start + shown.size());
            return String.join("\n", lines.subList(start, end)) + "\n…\n";
        }
    }
}
