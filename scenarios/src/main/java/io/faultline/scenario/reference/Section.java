package io.faultline.scenario.reference;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Names and their meanings, as a table.
///
/// Texts are Markdown of the simplest kind: names in files stand between backticks, and there may
/// be links. A cell may have several lines.
///
/// @param title its heading
/// @param path where its names stand in a scenario file, such as `topology.network`; empty if they
///   do not
/// @param text what is to be said before; may be empty
/// @param columns their heads: that of the names first, that of the meanings last
/// @param rows a cell for each column
public record Section(
        String title, String path, String text, List<String> columns, List<List<String>> rows) {

    public Section {
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
        int width = columns.size();
        if (rows.stream().anyMatch(row -> row.size() != width)) {
            throw new IllegalArgumentException(
                    title + " has a row that does not match the columns " + columns);
        }
    }

    /// Names that do not stand in scenario files.
    public Section(String title, String text, List<String> columns, List<List<String>> rows) {
        this(title, "", text, columns, rows);
    }

    /// The same with some of its rows.
    public Section with(List<List<String>> some) {
        return new Section(title, path, text, columns, some);
    }

    /// Where a link to it leads on its page.
    public String anchor() {
        return anchor(title);
    }

    /// Where a link to a heading leads, as GitHub has it.
    public static String anchor(String title) {
        return title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
    }

    String markdown() {
        var table = new StringBuilder("## " + title + "\n");
        if (!text.isEmpty()) {
            table.append('\n').append(escaped(text)).append('\n');
        }
        if (!rows.isEmpty()) {
            table.append('\n').append(row(columns)).append("|---".repeat(columns.size()));
            table.append("|\n");
            rows.forEach(row -> table.append(row(row)));
        }
        return table.toString();
    }

    private static String row(List<String> cells) {
        return cells.stream()
                        .map(cell -> escaped(cell).replace("|", "\\|").replace("\n", "<br>"))
                        .map(cell -> cell.isEmpty() ? "| " : "| " + cell + " ")
                        .collect(Collectors.joining())
                + "|\n";
    }

    /// Outside of code, some characters have a meaning of their own.
    private static String escaped(String text) {
        var parts = text.split("`", -1);
        return IntStream.range(0, parts.length)
                .mapToObj(i -> i % 2 == 1 ? parts[i] : parts[i].replaceAll("[<*]", "\\\\$0"))
                .collect(Collectors.joining("`"));
    }
}
