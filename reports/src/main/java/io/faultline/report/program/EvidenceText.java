package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.List;

/// Renders the [Evidence] for a failed check (operations, log lines, faults and thread dumps) as
/// plain text for a terminal.
public final class EvidenceText {

    private static final int TIME_COLUMN_WIDTH = 10;

    /// The number of stacks of each host that are shown with their frames.
    private static final int MAX_FULL_STACKS = 2;

    private EvidenceText() {}

    /// @param limit the maximum number of entries in each list
    public static List<String> terminalLines(Evidence evidence, int limit) {
        var text = new ArrayList<String>();
        evidence.witness()
                .ifPresent(line ->
                        text.addAll(
                                formatSection(
                                        "Witness",
                                        new Lines(List.of(line), 0),
                                        evidence.focus(),
                                        limit)));
        evidence.causesSection()
                .ifPresent(it ->
                        text.addAll(
                                formatSection(it.title(), it.content(), evidence.focus(), limit)));
        evidence.suspectsSection()
                .ifPresent(it -> {
                    var best = it.content().lines().stream().limit(limit).toList();
                    text.addAll(
                            formatSection(it.title(), new Lines(best, 0), evidence.focus(), limit));
                });
        if (!evidence.operations().isEmpty()) {
            text.addAll(List.of("", "Operations"));
            text.addAll(new OperationDiagram(evidence).terminalLines());
        }
        for (var section : evidence.nonEmptySections()) {
            text.addAll(formatSection(section.title(), section.content(), evidence.focus(), limit));
        }
        if (evidence.faults().lines().isEmpty()) {
            text.addAll(List.of("", "No fault took effect before the failure."));
        }
        evidence.dump().ifPresent(dump -> appendDump(dump, limit, text));
        return text;
    }

    private static void appendDump(HostStacks dump, int limit, List<String> text) {
        text.addAll(
                List.of(
                        "",
                        "Thread dumps at "
                                + Timestamps.formatInstant(dump.time())
                                + " (explain.html has all frames)"));
        for (var host : dump.hosts()) {
            text.add("  " + host.name() + ": " + host.summary());
            int omitted = host.omitted();
            for (int i = 0; i < host.stacks().size(); i++) {
                var stack = host.stacks().get(i);
                if (i >= limit) {
                    omitted += stack.count();
                } else if (i < MAX_FULL_STACKS || stack.isContended(host.stacks())) {
                    text.add("    " + stack.title());
                    stack.frames().stream().limit(limit).forEach(it -> text.add("        " + it));
                    if (stack.frames().size() > limit) {
                        text.add("        …");
                    }
                } else {
                    text.add("    " + stack.title() + " " + stack.location());
                }
            }
            if (omitted > 0) {
                text.add("    … and " + Quantity.count(omitted, "more thread"));
            }
        }
    }

    /// An empty line, the title, and the lines that are closest to the focus.
    public static List<String> formatSection(String title, Lines lines, SimTime focus, int limit) {
        var text = new ArrayList<>(List.of("", title));
        var shown = new NearestInTime<Line>(focus, limit);
        lines.lines().forEach(line -> shown.add(line.time(), line));
        int width = lines.lines().stream().mapToInt(it -> it.host().length()).max().orElse(0);
        for (var line : shown.inInsertionOrder()) {
            var parts = line.text().replace("\t", "    ").split("\n", -1);
            text.add(formatRow(line.time(), line.host(), width, parts[0]));
            for (int i = 1; i < parts.length; i++) {
                text.add(" ".repeat(TIME_COLUMN_WIDTH + 2) + parts[i]);
            }
        }
        int omitted = lines.omitted() + shown.omittedCount();
        if (omitted > 0) {
            text.add(
                    " ".repeat(TIME_COLUMN_WIDTH + 2)
                            + "… and "
                            + Quantity.count(omitted)
                            + " more");
        }
        return text;
    }

    static String formatRow(SimTime time, String host, int width, String text) {
        var at = Timestamps.formatInstant(time);
        return " ".repeat(Math.max(0, TIME_COLUMN_WIDTH - at.length()))
                + at
                + "  "
                + (width == 0 ? "" : host + " ".repeat(width - host.length() + 2))
                + text;
    }
}
