package io.faultline.scenario.campaign;

import java.util.ArrayList;
import java.util.List;

/// Formats rows of strings as a plain-text table with left-aligned columns.
public final class TextColumns {

    private TextColumns() {}

    /// Pads each column to its widest cell. The last cell of a row is neither padded nor counted.
    public static List<String> alignColumns(List<List<String>> rows) {
        var widths = new ArrayList<Integer>();
        for (var row : rows) {
            for (int i = 0; i < row.size() - 1; i++) {
                int width = row.get(i).length();
                if (i < widths.size()) {
                    widths.set(i, Math.max(widths.get(i), width));
                } else {
                    widths.add(width);
                }
            }
        }
        return rows.stream().map(row -> alignColumns(row, widths)).toList();
    }

    private static String alignColumns(List<String> row, List<Integer> widths) {
        var line = new StringBuilder();
        for (int i = 0; i < row.size() - 1; i++) {
            line.append(row.get(i)).append(" ".repeat(widths.get(i) - row.get(i).length() + 2));
        }
        return line.append(row.getLast()).toString();
    }
}
