package io.faultline.scenario.shrink;

import io.faultline.model.Kind;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Draft;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;
import io.faultline.scenario.parse.ScenarioWriter;
import io.faultline.scenario.shrink.ShrinkReport.Row;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders `shrunk.html`, the HTML report of shrinking a failing scenario: the sizes before and
/// after, the minimal scenario, and the faults and settings that were removed.
///
/// @param report the result of shrinking
/// @param command runs the smallest scenario
public record ShrinkPage(ShrinkReport report, String command) {

    public static final String NAME = "shrunk.html";

    private static final String EMPTY_CELL = "–";

    String html() {
        var shrunk = report.shrunk();
        var name = shrunk.original().name() + ", seed " + shrunk.original().seed();
        return new Page("shrunk: " + name)
                .aboutRun(shrunk.originalFingerprint())
                .render(html -> {
                    var effort =
                            "Found in "
                                    + Quantity.count(shrunk.runs(), "run")
                                    + (shrunk.complete()
                                            ? "; nothing more can be removed."
                                            : "; the time budget ran out, so the scenario may not"
                                                    + " be minimal.");
                    new Banner(
                                    "violated",
                                    '✗',
                                    "shrunk scenario",
                                    "Shrunk",
                                    name,
                                    Signature.inWords(shrunk.signature().text()))
                            .write(List.of(effort), html);
                    html.writeCommand("Reproduce", command);
                    writeTable("", report.rows(), html);
                    html.section("Smallest scenario");
                    html.writeCopyableText("Smallest scenario", report.yaml());
                    html.folded(() -> {
                        html.section("JUnit test");
                        html.writeCopyableText("Test", report.test());
                        writeRemovedParts(html);
                    });
                });
    }

    private void writeRemovedParts(Html html) {
        var before = report.shrunk().original();
        var after = report.shrunk().scenario();
        html.section("Removed");
        var struck =
                differenceRows(
                        countsByKind(
                                before.faults().stream().map(fault -> Kind.name(fault.fault()))),
                        countsByKind(
                                after.faults().stream().map(fault -> Kind.name(fault.fault()))),
                        "0");
        var scripted =
                differenceRows(
                        countsByKind(
                                before.script().stream().map(action -> Kind.name(action.action()))),
                        countsByKind(
                                after.script().stream().map(action -> Kind.name(action.action()))),
                        "0");
        var settings = differenceRows(settingsByPath(before), settingsByPath(after), EMPTY_CELL);
        if (struck.isEmpty() && scripted.isEmpty() && settings.isEmpty()) {
            html.appendRaw("<div class=\"card\"><p>Nothing could be removed.</p></div>\n");
        }
        writeTable("Faults", struck, html);
        writeTable("Scripted actions", scripted, html);
        writeTable("Settings (those not needed show their defaults)", settings, html);
        html.appendRaw(
                "<div class=\"card\"><details><summary>Original scenario, with every default ");
        html.appendRaw("spelled out</summary>");
        html.writeCopyableText("Original scenario", ScenarioWriter.write(before));
        html.appendRaw("</details></div>\n");
    }

    private static void writeTable(String title, List<Row> rows, Html html) {
        if (rows.isEmpty()) {
            return;
        }
        html.appendRaw("<div class=\"card\">");
        if (!title.isEmpty()) {
            html.appendElement("h3", title);
        }
        var table =
                html.startTable("numbers", rows).textColumns("").numberColumns("Before", "Needed");
        table.writeRows(row -> {
            html.appendElement("td", row.label());
            html.numberCell("Before", row.before());
            html.numberCell("Needed", row.after());
        });
        html.appendRaw("</div>\n");
    }

    /// One row for each entry that differs between before and after.
    private static List<Row> differenceRows(
            SequencedMap<String, String> before, SequencedMap<String, String> after, String none) {
        var rows = new ArrayList<Row>();
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .forEach(what -> {
                    var old = before.getOrDefault(what, none);
                    var now = after.getOrDefault(what, none);
                    if (!old.equals(now)) {
                        rows.add(new Row(what, old, now));
                    }
                });
        return rows;
    }

    private static SequencedMap<String, String> countsByKind(Stream<String> kinds) {
        var counts = new LinkedHashMap<String, Integer>();
        kinds.forEach(kind -> counts.merge(kind, 1, Integer::sum));
        var texts = new LinkedHashMap<String, String>();
        counts.forEach((kind, count) -> texts.put(kind, Integer.toString(count)));
        return texts;
    }

    /// The settings by path, including defaults. A list is one setting, shown as its items if they
    /// are scalars and otherwise as their number.
    private static SequencedMap<String, String> settingsByPath(Scenario scenario) {
        var draft = Draft.of(ScenarioWriter.write(scenario.withoutParams()));
        var settings = new LinkedHashMap<String, String>();
        for (var path : draft.paths()) {
            boolean isSetting = path.steps().stream().allMatch(String.class::isInstance);
            if (isSetting && !path.isBelow("faults") && !path.isBelow("script")) {
                draft.at(path)
                        .flatMap(ShrinkPage::displayValue)
                        .ifPresent(text -> settings.put(path.toString(), text));
            }
        }
        return settings;
    }

    private static Optional<String> displayValue(Yaml value) {
        return switch (value) {
            case Scalar scalar -> Optional.of(scalar.text());
            case Sequence(_, var items) when items.stream().allMatch(Scalar.class::isInstance) ->
                    Optional.of(
                                    items.stream()
                                            .map(item -> ((Scalar) item).text())
                                            .collect(Collectors.joining(", ")))
                            .filter(texts -> !texts.isEmpty());
            case Sequence(_, var items) -> Optional.of(Quantity.count(items.size(), "entry"));
            case Mapping _ -> Optional.empty();
        };
    }
}
