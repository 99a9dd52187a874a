package io.faultline.scenario.search;

import io.faultline.model.Kind;
import io.faultline.report.html.Html;
import io.faultline.report.program.Excerpts;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.guidance.CallCoverage.Cell;
import io.faultline.scenario.guidance.CallCoverage.Row;
import io.faultline.scenario.guidance.CallCoverage.Status;
import io.faultline.scenario.guidance.CallOrigin;
import io.faultline.scenario.guidance.EffectCoverage;
import io.faultline.scenario.guidance.Trial.Action;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Shows which faults a search has tried at which calls, for the terminal and the HTML summary.
public record TrialTable(List<Row> rows, Optional<EffectCoverage> effects) {
    private static final int MAX_TERMINAL_ROWS = 20;
    private static final int MAX_TERMINAL_STALLS = 3;
    private static final int COLUMN_WIDTH = 14;
    private static final int MAX_NAME_LENGTH = 60;

    private List<Row> calls() {
        return rows.stream().filter(it -> !it.call().isEmpty()).toList();
    }

    private ServiceMap services() {
        var callees = new TreeMap<String, SortedSet<String>>();
        calls().forEach(it ->
                callees.computeIfAbsent(it.from(), _ -> new TreeSet<>()).add(it.to()));
        rows.forEach(it -> callees.putIfAbsent(it.to(), new TreeSet<>()));
        return new ServiceMap(callees);
    }

    private String restarts() {
        var parts = new ArrayList<String>();
        for (var row : rows.stream().filter(it -> it.call().isEmpty()).toList()) {
            for (var cell : row.cells()) {
                var seed = cell.seed().map(it -> " (seed " + it + ")").orElse("");
                parts.add(row.to() + " " + label(cell.status()) + seed);
            }
        }
        return String.join(", ", parts);
    }

    private List<String> stalls() {
        return rows.stream()
                .flatMap(row -> row.cells().stream().flatMap(it -> describeStall(row, it).stream()))
                .toList();
    }

    private static Optional<String> describeStall(Row row, Cell cell) {
        var trial =
                cell.fault() == Action.RESTART
                        ? "the restart of " + row.to()
                        : "'%s' at %s's %s"
                                .formatted(label(cell.fault()), row.from(), shortName(row));
        return cell.stall()
                .map(it -> "seed %s, after %s: %s".formatted(cell.seed().orElseThrow(), trial, it))
                .map(Printable::sanitize);
    }

    private static String terminalLabel(Cell cell) {
        return cell.status() == Status.VIOLATED
                ? "✗ seed " + cell.seed().orElseThrow()
                : label(cell.status());
    }

    private String totals() {
        var counts = countByStatus(calls());
        return Quantity.count(calls().size(), "kind")
                + "; faults at them: "
                + (counts.isEmpty() ? "the swarm permits none" : counts);
    }

    private static String countByStatus(List<Row> rows) {
        return rows.stream()
                .flatMap(it -> it.cells().stream())
                .collect(Collectors.groupingBy(Cell::status, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(it -> it.getValue() + " " + label(it.getKey()))
                .collect(Collectors.joining(", "));
    }

    private static String label(Enum<?> value) {
        return Kind.name(value).replace('-', ' ');
    }

    private static Optional<Cell> cellOf(Row row, Action fault) {
        return row.cells().stream().filter(it -> it.fault() == fault).findFirst();
    }

    private static boolean has(Row row, Status status) {
        return row.cells().stream().anyMatch(it -> it.status() == status);
    }

    /// The calls of drivers and of the first start are many, and matter only if a fault at them did
    /// not hold.
    private static boolean isFolded(Row row) {
        return (row.origin() == CallOrigin.DRIVER || row.origin() == CallOrigin.FIRST_START)
                && row.cells().stream()
                        .allMatch(it ->
                                it.status() == Status.HELD
                                        || it.status() == Status.UNCOMPARED
                                        || it.status() == Status.NOT_TRIED);
    }

    private List<Row> folded() {
        return calls().stream().filter(TrialTable::isFolded).toList();
    }

    private String describeFolded() {
        return Quantity.count(folded().size(), "call") + " of drivers and of start-up";
    }

    /// Long statements often begin alike, so a hash of the rest tells them apart.
    private static String shortName(Row row) {
        var name = row.call();
        return name.length() <= MAX_NAME_LENGTH
                ? name
                : "%s #%04x"
                        .formatted(
                                Excerpts.truncateAtWord(name, MAX_NAME_LENGTH - " #0000".length()),
                                name.hashCode() & 0xffff);
    }

    private static String suffixOf(Row row) {
        return row.origin() == CallOrigin.FIRST_START ? " (first start)" : "";
    }

    private String firstStart() {
        return countByStatus(
                rows.stream().filter(it -> it.origin() == CallOrigin.FIRST_START).toList());
    }

    /// The rows that are not folded. Violations come first, and the calls that were not tried last.
    private List<Row> byUrgency() {
        return calls().stream()
                .filter(it -> !isFolded(it))
                .sorted(
                        Comparator.comparing((Row it) -> !has(it, Status.VIOLATED))
                                .thenComparing(it -> !has(it, Status.DIFFERED))
                                .thenComparing(it -> !has(it, Status.STALLED))
                                .thenComparing(
                                        it -> !has(it, Status.HELD) && !has(it, Status.UNCOMPARED))
                                .thenComparing(Row::origin))
                .toList();
    }

    List<String> terminalLines() {
        var lines = new ArrayList<String>();
        if (!restarts().isEmpty()) {
            lines.add("restarts       " + restarts());
        }
        if (!firstStart().isEmpty()) {
            lines.add("first start    faults at its writes: " + firstStart());
        }
        stalls().stream()
                .limit(MAX_TERMINAL_STALLS)
                .forEach(it -> lines.add("stalled        " + it));
        effects.ifPresent(it -> lines.add("effects        " + it.describe()));
        if (calls().isEmpty()) {
            return lines;
        }
        lines.addAll(
                List.of(
                        "services       " + services().describe(),
                        "calls          " + totals(),
                        "",
                        columns(TrialTable::label) + "call"));
        for (var row : byUrgency().stream().limit(MAX_TERMINAL_ROWS).toList()) {
            var cells =
                    columns(fault -> cellOf(row, fault).map(TrialTable::terminalLabel).orElse("-"));
            var call =
                    "%s → %s: %s".formatted(row.from(), row.to(), shortName(row) + suffixOf(row));
            lines.add(cells + Printable.sanitize(call));
        }
        var omitted = new ArrayList<String>();
        if (byUrgency().size() > MAX_TERMINAL_ROWS) {
            omitted.add(byUrgency().size() - MAX_TERMINAL_ROWS + " more");
        }
        if (!folded().isEmpty()) {
            omitted.add(describeFolded());
        }
        if (!omitted.isEmpty()) {
            lines.add("  and %s in summary.html".formatted(String.join(" and ", omitted)));
        }
        return lines;
    }

    private static String columns(Function<Action, String> text) {
        return Action.atCalls().stream()
                .map(text)
                .map(it -> it + " ".repeat(Math.max(1, COLUMN_WIDTH - it.length())))
                .collect(Collectors.joining("", "  ", ""));
    }

    /// @param hasFiles whether the scenarios of the failures have been written
    void write(boolean hasFiles, Html html) {
        if (calls().isEmpty() && restarts().isEmpty()) {
            return;
        }
        html.section("Services and calls");
        html.appendRaw("<div class=\"card\">");
        services().write(html);
        if (!restarts().isEmpty()) {
            html.write("<p>Restarts: %s.</p>", restarts());
        }
        if (!firstStart().isEmpty()) {
            html.write("<p>Faults at the writes of the first start: %s.</p>", firstStart());
        }
        stalls().forEach(it -> html.write("<p>Stalled in %s.</p>", it));
        effects.ifPresent(it -> html.write("<p>Effects: %s.</p>", it.describe()));
        if (!calls().isEmpty()) {
            html.write("<p>Calls: %s.</p>", totals());
            writeRows(byUrgency(), hasFiles, html);
            if (!folded().isEmpty()) {
                html.write(
                        "<details><summary>%s: %s</summary>",
                        describeFolded(), countByStatus(folded()));
                writeRows(folded(), hasFiles, html);
                html.appendRaw("</details>");
            }
            html.appendRaw(
                    "<p class=\"note\">Held means that the scenario's checks held in a run with"
                        + " that fault, and stalled that they held although the system did not"
                        + " recover. Differed means that a test had other effects than without"
                        + " faults, and uncompared that some of its effects were left out. A dash"
                        + " marks a fault that does not apply, or that the swarm does not permit."
                        + " Outside chaos, only the writes of the first start are tried.</p>");
        }
        html.appendRaw("</div>\n");
    }

    private static void writeRows(List<Row> shown, boolean hasFiles, Html html) {
        html.startTable("", shown)
                .keyboardScrollable()
                .textColumns("Services", "Call")
                .textColumns(
                        Action.atCalls().stream()
                                .map(it -> Html.capitalise(label(it)))
                                .toArray(String[]::new))
                .writeRows(row -> {
                    html.write(
                            "<td>%s → %s</td><td><code>%s</code>%s",
                            row.from(),
                            row.to(),
                            Printable.sanitize(shortName(row)),
                            suffixOf(row));
                    if (row.call().length() > MAX_NAME_LENGTH) {
                        html.write(
                                "<details><summary>Whole name</summary><code>%s</code></details>",
                                Printable.sanitize(row.call()));
                    }
                    html.appendRaw("</td>");
                    for (var fault : Action.atCalls()) {
                        html.write("<td data-column=\"%s\">", label(fault));
                        cellOf(row, fault)
                                .ifPresentOrElse(
                                        it -> writeCell(it, hasFiles, html),
                                        () -> html.appendText("–"));
                        html.appendRaw("</td>");
                    }
                });
    }

    private static void writeCell(Cell cell, boolean hasFiles, Html html) {
        html.write(
                "<span class=\"badge %s\">%s</span>",
                Kind.name(
                        cell.status() == Status.STALLED
                                        || cell.status() == Status.DIFFERED
                                        || cell.status() == Status.UNCOMPARED
                                ? Status.INCONCLUSIVE
                                : cell.status()),
                label(cell.status()));
        cell.seed()
                .filter(_ -> hasFiles && cell.status() == Status.VIOLATED)
                .ifPresent(it ->
                        html.write(
                                " <a href=\"%s\">seed&nbsp;%s</a>", GuidedScenarios.file(it), it));
    }
}
