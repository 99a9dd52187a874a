package io.faultline.scenario.reference;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Renders a page for `docs/reference`.

final class Markdown {

    private Markdown() {}

    static String of(ReferencePage page) {
        return "# %s\n\n%s. Also available as `faultline help %s`.\n"
                        .formatted(
                                capitalized(page.name()),
                                capitalized(page.description()),
                                page.name())
                + page.sections().stream()
                        .map(section -> "\n" + of(section))
                        .collect(Collectors.joining());
    }

    private static String capitalized(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private static String of(ReferenceSection section) {
        var table = new StringBuilder("## " + section.title() + "\n");
        if (!section.introduction().isEmpty()) {
            table.append('\n').append(escapeMarkdown(section.introduction())).append('\n');
        }
        if (!section.rows().isEmpty()) {
            table.append('\n')
                    .append(markdownRow(section.columns()))
                    .append("|---".repeat(section.columns().size()));
            table.append("|\n");
            section.rows().forEach(row -> table.append(markdownRow(row)));
        }
        return table.toString();
    }

    private static String markdownRow(List<String> cells) {
        return cells.stream()
                        .map(cell -> escapeMarkdown(cell).replace("|", "\\|").replace("\n", "<br>"))
                        .map(cell -> cell.isEmpty() ? "| " : "| " + cell + " ")
                        .collect(Collectors.joining())
                + "|\n";
    }

    /// Escapes Markdown's special characters outside code spans.
    private static String escapeMarkdown(String text) {
        var parts = text.split("`", -1);
        return IntStream.range(0, parts.length)
                .mapToObj(i -> i % 2 == 1 ? parts[i] : parts[i].replaceAll("[<*]", "\\\\$0"))
                .collect(Collectors.joining("`"));
    }
}
