package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.List;

/// Formats [Evidence] for a terminal.
public final class EvidenceText {

    private static final int TIME = 10;

    private EvidenceText() {}

    /// @param limit the maximum number of entries in each list
    public static List<String> lines(Evidence evidence, int limit) {
        var text = new ArrayList<String>();
        evidence.witness()
                .ifPresent(line -> {
                    text.addAll(List.of("", "Witness"));
                    add(new Lines(List.of(line), 0), evidence.focus(), limit, text);
                });
        if (!evidence.operations().isEmpty()) {
            text.addAll(List.of("", "Operations"));
            text.addAll(new OperationDiagram(evidence).text());
        }
        for (var section : evidence.sections()) {
            text.addAll(List.of("", section.title()));
            add(section.content(), evidence.focus(), limit, text);
        }
        if (evidence.faults().lines().isEmpty()) {
            text.addAll(List.of("", "No fault took effect before the failure."));
        }
        return text;
    }

    private static void add(Lines lines, SimTime focus, int limit, List<String> text) {
        var shown = new Nearest<Line>(focus, limit);
        lines.lines().forEach(line -> shown.add(line.time(), line));
        int width = lines.lines().stream().mapToInt(it -> it.host().length()).max().orElse(0);
        for (var line : shown.inOrder()) {
            var parts = line.text().replace("\t", "    ").split("\n", -1);
            text.add(row(line.time(), line.host(), width, parts[0]));
            for (int i = 1; i < parts.length; i++) {
                text.add(" ".repeat(TIME + 2) + parts[i]);
            }
        }
        int omitted = lines.omitted() + shown.omitted();
        if (omitted > 0) {
            text.add(" ".repeat(TIME + 2) + "… and " + Quantity.count(omitted) + " more");
        }
    }

    static String row(SimTime time, String host, int width, String text) {
        var at = Timestamps.at(time);
        return " ".repeat(Math.max(0, TIME - at.length()))
                + at
                + "  "
                + (width == 0 ? "" : host + " ".repeat(width - host.length() + 2))
                + text;
    }
}
