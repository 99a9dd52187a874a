package io.faultline.scenario.reference;

import java.util.List;
import java.util.Locale;

/// A section of a generated reference page: a heading, an introduction, and a table of names (such
/// as settings) with their descriptions.
///
/// Texts are minimal Markdown: code spans and links. A cell may have several lines.
///
/// @param title the heading
/// @param settingPath where the names appear in a scenario file, such as `topology.network`; empty
///   if they are not scenario keys
/// @param introduction the introduction; may be empty
/// @param columns the column headings, with the name first and the description last
/// @param rows one cell for each column
public record ReferenceSection(
        String title,
        String settingPath,
        String introduction,
        List<String> columns,
        List<List<String>> rows) {

    public ReferenceSection {
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
        int width = columns.size();
        if (rows.stream().anyMatch(row -> row.size() != width)) {
            throw new IllegalArgumentException(
                    title + " has a row that does not match the columns " + columns);
        }
    }

    /// A section whose names are not scenario keys.
    public ReferenceSection(
            String title, String introduction, List<String> columns, List<List<String>> rows) {
        this(title, "", introduction, columns, rows);
    }

    /// A copy with only the given rows.
    public ReferenceSection withRows(List<List<String>> some) {
        return new ReferenceSection(title, settingPath, introduction, columns, some);
    }

    /// The link anchor that GitHub generates for a heading.
    public static String anchor(String title) {
        return title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
    }
}
