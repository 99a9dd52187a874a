package io.faultline.report.html;

import java.util.List;
import java.util.function.Consumer;

/// Builds an HTML table with one row for each item, by default in a container that scrolls
/// sideways. Start with [Html#startTable] or [Html#matrix], add the headings, and write the
/// [#writeRows].
public final class Table<T> {

    private final Html html;
    private final Iterable<T> items;
    private final Html head = Html.fragment();
    private final Html caption = Html.fragment();
    private String attributes;
    private String containerStartTag = "<div class=\"scroll\">";

    Table(Html html, String classes, Iterable<T> items) {
        this.html = html;
        this.items = items;
        attributes = classes.isEmpty() ? "" : " class=\"" + classes + "\"";
    }

    /// Lets the keyboard scroll the table.
    public Table<T> keyboardScrollable() {
        containerStartTag = "<div class=\"scroll\" tabindex=\"0\">";
        return this;
    }

    /// Limits the height of a long table, which scripts find by its id.
    public Table<T> limitHeight(String id) {
        containerStartTag = "<div class=\"scroll tall\">";
        attributes += " id=\"" + id + "\"";
        return this;
    }

    /// Omits the container, for a table that always fits.
    public Table<T> withoutContainer() {
        containerStartTag = "";
        return this;
    }

    public Table<T> caption(String text) {
        caption.appendElement("caption", text);
        return this;
    }

    /// Adds columns of text.
    public Table<T> textColumns(String... headings) {
        return addHeadings("<th>%s</th>", List.of(headings));
    }

    /// Adds columns of numbers, whose cells are written by [Html#numberCell].
    public Table<T> numberColumns(String... headings) {
        return addHeadings("<th class=\"number\">%s</th>", List.of(headings));
    }

    /// Adds the empty cell above the row headings of a matrix.
    public Table<T> cornerCell() {
        return addHeadings("<td class=\"gap\">%s</td>", List.of(""));
    }

    /// Adds columns of a matrix.
    public Table<T> matrixColumns(Iterable<?> headings) {
        return addHeadings("<th scope=\"col\">%s</th>", headings);
    }

    private Table<T> addHeadings(String markup, Iterable<?> headings) {
        headings.forEach(heading -> head.write(markup, heading));
        return this;
    }

    /// Writes the table, given a writer for the cells of one row.
    public void writeRows(Consumer<T> cells) {
        writeBody(
                "\n",
                item -> {
                    html.appendRaw("<tr>");
                    cells.accept(item);
                    html.appendRaw("</tr>\n");
                });
    }

    /// Writes the table, given the markup before the first row and a writer for whole rows.
    public void writeBody(String start, Consumer<T> row) {
        html.appendRaw(containerStartTag + "<table" + attributes + ">" + caption);
        html.appendRaw(head.toString().isEmpty() ? "" : "<thead><tr>" + head + "</tr></thead>");
        html.appendRaw("<tbody>" + start);
        items.forEach(row);
        html.appendRaw(containerStartTag.isEmpty() ? "</tbody></table>" : "</tbody></table></div>");
    }
}
