package io.faultline.report.impact;

import io.faultline.report.html.Html;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The impact of faults as a table, for the terminal and for HTML reports. A column in which no row
/// has a value is left out.
///
/// @param rows one for each fault
/// @param totals lines below the table
public record ImpactTable(List<Row> rows, List<String> totals) {

    /// The note of a row that several faults share.
    public static final String SHARED_ROW =
            "these faults acted together, so their effects cannot be told apart";

    private static final List<String> TERMINAL_HEADINGS =
            List.of("detected", "service back", "shards", "down for", "no leader", "failed");
    private static final List<String> HTML_HEADINGS =
            List.of(
                    "Detected after",
                    "Service back",
                    "Shards unavailable",
                    "Longest outage",
                    "No leader",
                    "Failed requests");
    private static final int TERMINAL_WIDTH = 100;
    private static final String BASE_LABEL = "base: ";
    private static final String NEW_LABEL = "new:  ";
    private static final String COLUMN_GAP = "  ";
    private static final String EMPTY_CELL = "–";

    /// @param key identifies the fault in other results of the scenario
    /// @param fault what was injected, and what it hit
    /// @param cells one for each column; empty where there is nothing to say
    /// @param notes what has no column, such as lost data
    public record Row(String key, String fault, List<String> cells, List<String> notes) {

        public Row {
            cells = List.copyOf(cells);
            notes = List.copyOf(notes);
        }

        /// A row of what clients alone can see.
        public static Row ofClientView(
                String key, String fault, String serviceBack, String failed, List<String> notes) {
            return new Row(key, fault, List.of("", serviceBack, "", "", "", failed), notes);
        }

        private Row withPrefix(String side) {
            return new Row(key, side + fault, cells, notes);
        }

        private String cell(int column) {
            return cells.get(column).isEmpty() ? EMPTY_CELL : cells.get(column);
        }
    }

    public ImpactTable {
        rows = List.copyOf(rows);
        totals = List.copyOf(totals);
    }

    /// Both tables in one, with the rows of a fault next to each other.
    public static ImpactTable comparisonTable(ImpactTable base, ImpactTable other) {
        var rows = new ArrayList<Row>();
        var unmatched = new ArrayList<>(other.rows);
        for (var row : base.rows) {
            rows.add(row.withPrefix(BASE_LABEL));
            unmatched.stream()
                    .filter(it -> it.key.equals(row.key))
                    .findFirst()
                    .ifPresent(it -> {
                        unmatched.remove(it);
                        rows.add(it.withPrefix(NEW_LABEL));
                    });
        }
        unmatched.forEach(it -> rows.add(it.withPrefix(NEW_LABEL)));
        var totals = new ArrayList<String>();
        base.totals.forEach(line -> totals.add(BASE_LABEL + line));
        other.totals.forEach(line -> totals.add(NEW_LABEL + line));
        return new ImpactTable(rows, totals);
    }

    private int[] nonEmptyColumns() {
        return IntStream.range(0, TERMINAL_HEADINGS.size())
                .filter(i -> rows.stream().anyMatch(row -> !row.cells.get(i).isEmpty()))
                .toArray();
    }

    /// Lines for a terminal of 100 columns.
    ///
    /// @param most how many rows are shown at most
    /// @param elsewhere the file that has the others
    public List<String> terminalLines(int most, String elsewhere) {
        var shown = rows.size() <= most ? rows : rows.subList(0, most - 1);
        var columns = nonEmptyColumns();
        var widths = new int[TERMINAL_HEADINGS.size()];
        int room = TERMINAL_WIDTH - COLUMN_GAP.length();
        for (int i : columns) {
            int longest = shown.stream().mapToInt(row -> row.cell(i).length()).max().orElse(0);
            widths[i] = Math.max(TERMINAL_HEADINGS.get(i).length(), longest);
            room -= COLUMN_GAP.length() + widths[i];
        }
        int limit = room;
        int names =
                shown.stream()
                        .mapToInt(row -> row.fault.length())
                        .filter(length -> length <= limit)
                        .reduce("fault".length(), Math::max);
        var lines = new ArrayList<String>();
        if (!shown.isEmpty()) {
            lines.add(
                    formatRow(
                            new Row("", "fault", TERMINAL_HEADINGS, List.of()),
                            names,
                            columns,
                            widths));
        }
        for (var row : shown) {
            if (row.fault.length() > names) {
                lines.add(COLUMN_GAP + row.fault);
            }
            lines.add(formatRow(row, names, columns, widths));
            row.notes.forEach(note -> wrapAtSemicolons(COLUMN_GAP + COLUMN_GAP, note, lines));
        }
        if (shown.size() < rows.size()) {
            lines.add(
                    COLUMN_GAP
                            + "… and %s more in %s"
                                    .formatted(rows.size() - shown.size(), elsewhere));
        }
        totals.forEach(total -> wrapAtSemicolons(COLUMN_GAP, total, lines));
        return lines;
    }

    /// A name that is too long for its column has a line of its own.
    private static String formatRow(Row row, int names, int[] columns, int[] widths) {
        var name = row.fault.length() > names ? "" : row.fault;
        var line = new StringBuilder(COLUMN_GAP).append(name).repeat(" ", names - name.length());
        for (int i : columns) {
            line.append(COLUMN_GAP)
                    .append(row.cell(i))
                    .repeat(" ", widths[i] - row.cell(i).length());
        }
        return line.toString().stripTrailing();
    }

    /// Breaks a text after its semicolons where it is too long.
    private static void wrapAtSemicolons(String indent, String text, List<String> lines) {
        var rest = indent + text;
        while (rest.length() > TERMINAL_WIDTH && rest.lastIndexOf("; ", TERMINAL_WIDTH - 1) > 0) {
            int end = rest.lastIndexOf("; ", TERMINAL_WIDTH - 1) + 1;
            lines.add(rest.substring(0, end));
            rest = indent + COLUMN_GAP + rest.substring(end + 1);
        }
        lines.add(rest);
    }

    /// Writes the section of an HTML report.
    public void write(Html html) {
        html.section("impact", "Impact");
        html.appendRaw("<div class=\"card impact\">");
        if (!rows.isEmpty()) {
            var columns = nonEmptyColumns();
            var table = html.startTable("", rows).textColumns("Fault");
            IntStream.of(columns).mapToObj(HTML_HEADINGS::get).forEach(table::numberColumns);
            table.writeRows(row -> {
                html.write("<td><b>%s</b>", row.fault);
                row.notes.forEach(note -> html.write("<small>%s</small>", note));
                html.appendRaw("</td>");
                IntStream.of(columns)
                        .forEach(i -> html.numberCell(HTML_HEADINGS.get(i), row.cell(i)));
            });
            html.appendRaw("\n");
        }
        totals.forEach(total -> html.appendElement("p", Html.capitalise(total) + "."));
        html.appendRaw("</div>\n");
    }
}
