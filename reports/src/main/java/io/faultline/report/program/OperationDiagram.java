package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.html.Html;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.program.Evidence.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Draws the client operations behind a consistency violation, and concurrent faults, as interval
/// bars in text or HTML. The axis shows the order of events rather than elapsed time, because
/// linearizability depends only on order.
final class OperationDiagram {

    private static final int TERMINAL_COLUMNS = 24;

    private record Row(SimTime from, SimTime to, String actor, String text, String cssClass) {}

    private final List<Row> rows = new ArrayList<>();
    private final NavigableSet<SimTime> instants = new TreeSet<>();

    OperationDiagram(Evidence evidence) {
        evidence.operations().forEach(operation -> add(row(operation)));
        for (var fault : evidence.concurrentFaults()) {
            var text = fault.text() + ", until " + Timestamps.formatInstant(fault.to());
            add(new Row(fault.from(), fault.to(), "", text, "f-fault"));
        }
        rows.sort(Comparator.comparing(Row::from));
    }

    private void add(Row row) {
        rows.add(row);
        instants.add(row.from());
        instants.add(row.to());
    }

    private static Row row(Operation operation) {
        var took = Timestamps.formatInterval(operation.from(), operation.to());
        var text =
                "%s (%s %s)%s"
                        .formatted(
                                operation.text(),
                                switch (operation.status()) {
                                    case OK -> "returned after";
                                    case REFUSED -> "refused after";
                                    case NO_RESPONSE -> "no response in";
                                },
                                took,
                                operation.witness() ? " ✗" : "");
        var ink = operation.status() == Status.OK ? "f-good" : "f-suspected";
        return new Row(
                operation.from(),
                operation.to(),
                operation.client(),
                text,
                operation.witness() ? "f-bad" : ink);
    }

    /// The position of an instant, as a fraction of the width.
    private double fractionOfWidth(SimTime time) {
        return (double) instants.headSet(time).size() / Math.max(1, instants.size() - 1);
    }

    /// Lines for a terminal.
    List<String> terminalLines() {
        int width = rows.stream().mapToInt(row -> row.actor().length()).max().orElse(0);
        var lines = new ArrayList<String>();
        for (var row : rows) {
            int from = (int) Math.round(fractionOfWidth(row.from()) * TERMINAL_COLUMNS);
            int to = (int) Math.round(fractionOfWidth(row.to()) * TERMINAL_COLUMNS);
            var bar = from == to ? "│" : "├" + "─".repeat(to - from - 1) + "┤";
            var drawn = " ".repeat(from) + bar + " ".repeat(TERMINAL_COLUMNS - to);
            lines.add(
                    EvidenceText.formatRow(
                            row.from(), row.actor(), width, drawn + "  " + row.text()));
        }
        return lines;
    }

    void write(Html html) {
        html.appendRaw("<div class=\"diagram\">\n");
        for (var row : rows) {
            double from = fractionOfWidth(row.from()) * 0.98;
            double width = Math.max(0.012, fractionOfWidth(row.to()) * 0.98 - from);
            html.write(
                    "<div><time>%s</time><b>%s</b><span>%s</span>",
                    Timestamps.formatInstant(row.from()), row.actor(), row.text());
            html.write(
                    "<svg width=\"100%\" height=\"16\" aria-hidden=\"true\"><rect class=\"%s\""
                            + " x=\"%s\" width=\"%s\" height=\"16\" rx=\"3\"/></svg></div>\n",
                    row.cssClass(), Lane.formatPercent(from), Lane.formatPercent(width));
        }
        html.appendRaw("</div>\n");
    }
}
