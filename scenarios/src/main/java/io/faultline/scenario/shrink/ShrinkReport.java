package io.faultline.scenario.shrink;

import io.faultline.model.RecordCopier;
import io.faultline.report.WholeFile;
import io.faultline.report.json.JsonObject;
import io.faultline.report.page.HtmlReport;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Draft;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.parse.ScenarioPathRewriter;
import io.faultline.scenario.parse.ScenarioWriter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What came of shrinking a scenario: a scenario file, a test, and what they save their readers.
///
/// @param shrunk what came of it
public record ShrinkReport(Shrink.Shrunk shrunk) {

    /// The name of the file with the shrunk scenario.
    public static final String SCENARIO_FILE = "shrunk.yaml";

    private static final String VIRTUAL_TIME = "virtual time";
    private static final List<String> LINE = List.of("faults", "partitions", VIRTUAL_TIME);

    /// How much there was of something, and how much is needed.
    record Row(String what, String before, String after) {

        /// The name in text and HTML. JSON keeps `partitions`, like the scenario key.
        String label() {
            return what.equals("partitions") ? "shards" : what;
        }

        private String phrase() {
            var share = after + " of " + before;
            if (what.equals(VIRTUAL_TIME)) {
                return share;
            }
            return share + " " + (before.equals("1") ? label().replaceFirst("s$", "") : label());
        }
    }

    /// The scenario for a file in the working directory.
    public String yaml() {
        return yaml(Path.of(""));
    }

    private String yaml(Path folder) {
        return "# %s\n# The smallest scenario with this failure, shrunk from %s, seed %s.\n%s"
                .formatted(
                        shrunk.signature(),
                        shrunk.original().name(),
                        shrunk.original().seed(),
                        ScenarioPathRewriter.toRelative(folder, shrunk.yaml()));
    }

    /// Writes the scenario file, the test, and the comparison as a text and as a page.
    ///
    /// @param replay the command that repeats the original run
    /// @return the scenario file
    public Path write(Path folder, String replay) throws IOException {
        var command = Launcher.runBesidePage(SCENARIO_FILE, replay);
        if (shrunk.scenario().system().shrinkRules().showsMessages()) {
            new HtmlReport()
                    .write(
                            RecordCopier.in(shrunk.run().result(), "replay", command),
                            Files.createDirectories(folder));
        }
        Files.createDirectories(folder);
        var file = folder.resolve(SCENARIO_FILE);
        WholeFile.write(file, yaml(folder));
        WholeFile.write(folder.resolve(testName() + ".java"), test());
        WholeFile.write(folder.resolve("shrunk.txt"), text());
        WholeFile.write(folder.resolve(ShrinkPage.NAME), new ShrinkPage(this, command).html());
        return file;
    }

    /// It on one line: `2 of 8 faults, 5 of 12 partitions, 11.000s of 62.000s`.
    public String line() {
        return rows().stream()
                        .filter(row -> LINE.contains(row.what()))
                        .map(Row::phrase)
                        .collect(Collectors.joining(", "))
                + (shrunk.complete() ? "" : "; time budget exhausted, may not be minimal");
    }

    /// The name of the test's class.
    public String testName() {
        var name = new StringBuilder();
        for (var word : shrunk.original().name().split("[^A-Za-z0-9]+")) {
            if (!word.isEmpty()) {
                name.append(word.substring(0, 1).toUpperCase(Locale.ROOT))
                        .append(word.substring(1));
            }
        }
        var start = name.isEmpty() || Character.isDigit(name.charAt(0)) ? "Scenario" : "";
        return start
                + name
                + "Seed"
                + Long.toString(shrunk.original().seed()).replace("-", "Minus")
                + "Test";
    }

    /// A JUnit test: one that directs the run if it has a script, and otherwise one that depends on
    /// its seed.
    public String test() {
        return shrunk.script().map(this::directedTest).orElseGet(this::seededTest);
    }

    private String directedTest(ScriptSearch.Script script) {
        var steps =
                script.calls().stream()
                        .map(it -> "            run." + it + ";\n")
                        .collect(Collectors.joining());
        var imports =
                Stream.of("all", "call", "response")
                        .filter(it -> "all".equals(it) || steps.contains("(" + it + "("))
                        .map("import static io.faultline.model.entity.Messages.%s;\n"::formatted)
                        .collect(Collectors.joining());
        // After the fix, the run needs the time that it had to recover.
        var phases =
                Draft.of(ScenarioWriter.write(shrunk.original()))
                        .root()
                        .get("phases")
                        .orElseThrow();
        var scenario = new Draft(script.scenario().root().put("phases", phases)).yaml();
        return
"""
%s
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;
import org.junit.jupiter.api.Test;

class %s {
    private static final String SCENARIO =
            \"""
%s            \""";

    /// Fails with: %s.
    /// So did %s of %s other seeds. If your fix prevents a step, end the test before that step.
    @Test
    void theDefectIsFixed() {
        try (var run = Sketch.of(new Source("%2$s", SCENARIO)).start()) {
            run.hold(all());
            run.holdTimers();
%s        }
    }
}
"""
                .formatted(
                        imports,
                        testName(),
                        indented(scenario),
                        escaped(Signature.inWords(shrunk.signature().text())),
                        script.failingSeeds(),
                        ScriptSearch.OTHER_SEEDS,
                        steps);
    }

    private static String indented(String yaml) {
        return ScenarioPathRewriter.toRelative(Path.of(""), yaml)
                .lines()
                .map(line -> "            " + escaped(line) + "\n")
                .collect(Collectors.joining());
    }

    /// It passes as long as the same goes wrong.
    private String seededTest() {
        var template =
                """
                import static org.junit.jupiter.api.Assertions.assertEquals;

                import io.faultline.scenario.Judge;
                import io.faultline.scenario.Run;
                import io.faultline.scenario.ScenarioParser;
                import io.faultline.scenario.Source;
                import io.faultline.scenario.campaign.Signature;

                import org.junit.jupiter.api.Test;

                import java.util.Map;

                class NAME {

                    private static final String SCENARIO =
                            \"""
                SCENARIO            \""";

                    /// Passes while the failure reproduces; expect Signature.CLEAN after the fix.
                    @Test
                    void reproducesTheFailure() {
                        var source = new Source("NAME", SCENARIO);
                        var scenario = new ScenarioParser(Judge.VOCABULARY).parse(source, Map.of());
                        var run = Run.of(scenario, "NAME", "");
                        assertEquals(
                                "SIGNATURE",
                                Signature.of(ARGUMENTS).text());
                    }
                }
                """;

        var arguments = shrunk.check().map(it -> "run, \"" + escaped(it) + "\"").orElse("run");
        return template.replace("NAME", testName())
                .replace("ARGUMENTS", arguments)
                .replace("SIGNATURE", escaped(shrunk.signature().text()))
                .replace(
                        "SCENARIO            \"\"\"",
                        indented(shrunk.yaml()) + "            \"\"\"");
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    List<Row> rows() {
        var before = shrunk.original();
        var after = shrunk.scenario();
        var rows = new ArrayList<Row>();
        rows.add(faultRow(before.faults().size(), after.faults().size()));
        if (before.entities().isEmpty()) {
            rows.add(row("scripted actions", before.script().size(), after.script().size()));
            rows.add(
                    row(
                            "partitions",
                            before.topology().partitions(),
                            after.topology().partitions()));
        }
        rows.add(
                new Row(
                        VIRTUAL_TIME,
                        Quantity.time(before.phases().end().nanos()),
                        Quantity.time(after.phases().end().nanos())));
        rows.add(row("settings", settings(before).size(), needed().size()));
        return rows;
    }

    /// A fault that repeats or hits several nodes may have become one entry for each occurrence.
    private static Row faultRow(int before, int after) {
        return after > before
                ? new Row("faults", Integer.toString(before), Quantity.count(after, "occurrence"))
                : row("faults", before, after);
    }

    private static Row row(String what, int before, int after) {
        return new Row(what, Integer.toString(before), Integer.toString(after));
    }

    private static List<String> settings(Scenario scenario) {
        return settings(Draft.of(ScenarioWriter.write(scenario.withoutParams())));
    }

    /// The settings that cannot be left to their defaults.
    private List<String> needed() {
        return settings(Draft.of(shrunk.yaml()));
    }

    private static List<String> settings(Draft draft) {
        return draft.paths().stream()
                .filter(path -> draft.text(path).isPresent())
                .map(Draft.Path::toString)
                .toList();
    }

    /// It on one screen, but for the scenario.
    public String text() {
        var lines = new ArrayList<String>();
        lines.add(shrunk.original().name() + ", seed " + shrunk.original().seed());
        lines.add(Signature.inWords(shrunk.signature().text()));
        lines.add("");
        lines.add(String.format(Locale.ROOT, "%-18s %10s %10s", "", "before", "needed"));
        for (var row : rows()) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "%-18s %10s %10s",
                            row.label(),
                            row.before(),
                            row.after()));
        }
        lines.add("");
        lines.add(
                Quantity.count(shrunk.runs(), "run")
                        + (shrunk.complete() ? "" : "; time budget exhausted, may not be minimal"));
        return String.join("\n", lines) + "\n";
    }

    /// It as JSON that people can read.
    public String json() {
        return new JsonObject()
                .with("scenario", shrunk.original().name())
                .with("seed", shrunk.original().seed())
                .with("seedText", Long.toString(shrunk.original().seed()))
                .with("signature", shrunk.signature().text())
                .with("fingerprint", shrunk.run().result().fingerprint())
                .with("complete", shrunk.complete())
                .with("runs", shrunk.runs())
                .with("table", rows().stream().map(ShrinkReport::json))
                .with("needed", needed())
                .with("yaml", yaml())
                .with("test", test())
                .toIndentedJson();
    }

    private static JsonObject json(Row row) {
        return new JsonObject()
                .with("what", row.what())
                .with("before", row.before())
                .with("needed", row.after());
    }
}
