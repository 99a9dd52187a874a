package io.faultline.report.html;

import io.faultline.report.text.Launcher;
import io.faultline.report.text.Resources;

import java.util.Locale;
import java.util.stream.Stream;

/// Builds the content of a [Page], and escapes its text.
public final class Html {

    private final StringBuilder html = new StringBuilder();

    private boolean isFolding;
    private boolean isInFold;

    private Html() {}

    /// Starts an HTML fragment.
    public static Html fragment() {
        return new Html();
    }

    /// Begins a section. Within [#folded], it is closed until the reader opens it.
    public void section(String id, String title) {
        if (!isFolding) {
            write("<h2 id=\"%s\">%s</h2>\n", id, title);
            return;
        }
        closeFold();
        write("<details class=\"fold\" id=\"%s\"><summary><h2>%s</h2></summary>\n", id, title);
        isInFold = true;
    }

    /// Begins a section to which nothing links.
    public void section(String title) {
        section(title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"), title);
    }

    /// Folds away the sections that do not bear on the result.
    public void folded(Runnable sections) {
        isFolding = true;
        sections.run();
        closeFold();
        isFolding = false;
    }

    /// Writes sections that are folded unless they bear on the result.
    public void foldedUnless(boolean matters, Runnable sections) {
        if (matters) {
            sections.run();
        } else {
            folded(sections);
        }
    }

    private void closeFold() {
        if (isInFold) {
            appendRaw("</details>\n");
        }
        isInFold = false;
    }

    /// Writes a command with a copy button, so that it runs in the working directory.
    ///
    /// @param label a word or two
    public void writeCommand(String label, String command) {
        write("<div class=\"command\"><span class=\"what\">%s</span><code>", label);
        var parts = Launcher.inWorkingDirectory(command).split(Launcher.FILE_MARK);
        for (int i = 0; i < parts.length; i++) {
            write(i % 2 == 0 ? "%s" : "<span data-file>%s</span>", parts[i]);
        }
        appendRaw("</code>");
        if (parts.length > 1) {
            appendRaw("<noscript>Its file is beside this page.</noscript>");
        }
        writeCopyButton(label);
    }

    /// Writes a text of several lines with a copy button.
    public void writeCopyableText(String label, String text) {
        write("<div class=\"text\"><pre>%s</pre>", text);
        writeCopyButton(label);
    }

    private void writeCopyButton(String label) {
        write(
                "<button type=\"button\" data-copy hidden aria-label=\"Copy:"
                        + " %s\">Copy</button></div>\n",
                label);
    }

    /// Appends markup without escaping.
    public void appendRaw(String markup) {
        html.append(markup);
    }

    /// Appends escaped text.
    public void appendText(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> html.append("&amp;");
                case '<' -> html.append("&lt;");
                case '>' -> html.append("&gt;");
                case '"' -> html.append("&quot;");
                default -> html.append(c);
            }
        }
    }

    /// Appends markup with escaped arguments.
    ///
    /// @param markup has `%s` for each of the texts
    public void write(String markup, Object... texts) {
        int from = 0;
        for (var text : texts) {
            int at = markup.indexOf("%s", from);
            appendRaw(markup.substring(from, at));
            appendText(text.toString());
            from = at + 2;
        }
        appendRaw(markup.substring(from));
    }

    /// Writes an element that holds text.
    public void appendElement(String name, String text) {
        write("<%s>%s</%s>", name, text, name);
    }

    /// Starts a table with the given style classes, if any.
    public <T> Table<T> startTable(String classes, Iterable<T> rows) {
        return new Table<>(this, classes, rows);
    }

    /// Starts a table whose rows and columns both have headings.
    public <T> Table<T> matrix(Iterable<T> rows) {
        return startTable("matrix", rows).keyboardScrollable();
    }

    /// Appends the heading of a row in a matrix.
    public void appendRowHeading(Object text) {
        write("<th scope=\"row\">%s</th>", text);
    }

    /// Appends a table cell whose content is written by other code.
    public void appendCell(Runnable content) {
        appendRaw("<td>");
        content.run();
        appendRaw("</td>");
    }

    /// Appends a table cell with a style class.
    public void appendCell(String style, Object text) {
        write("<td class=\"%s\">%s</td>", style, text);
    }

    /// Appends a numeric table cell, labelled with its column for screens too narrow for a table.
    public void numberCell(String column, String value) {
        write("<td class=\"number\" data-column=\"%s\">%s</td>", column, value);
    }

    @Override
    public String toString() {
        return html.toString();
    }

    public static String readResource(String name) {
        return Resources.text(Html.class, name);
    }

    /// Returns the text with a full stop, unless it already ends a sentence.
    public static String withFullStop(String text) {
        return Stream.of(".", "!", "?").anyMatch(text::endsWith) ? text : text + ".";
    }

    /// Returns the text with its first letter in upper case.
    public static String capitalise(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
