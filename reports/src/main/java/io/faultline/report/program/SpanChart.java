package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.html.Html;
import io.faultline.report.text.NameRanges;
import io.faultline.report.timeline.Interval;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/// A timeline of named states without a script, for a run of which only the events were stored. It
/// needs `program.css`.
public final class SpanChart {
    private static final int MAX_LANES_PER_GROUP = 12;
    private static final int MAX_LANE_BYTES = 20_000;
    private static final int HEIGHT = 16;
    private static final int COLOURS = 8;

    private final SequencedMap<String, SequencedMap<String, List<Span>>> groups =
            new LinkedHashMap<>();
    private final Set<String> cutGroups = new HashSet<>();

    public record Span(String group, String lane, String state, Interval period) {}

    public void add(Span span) {
        var lanes = groups.computeIfAbsent(span.group, _ -> new LinkedHashMap<>());
        if (lanes.size() < MAX_LANES_PER_GROUP || lanes.containsKey(span.lane)) {
            lanes.computeIfAbsent(span.lane, _ -> new ArrayList<>()).add(span);
        } else {
            cutGroups.add(span.group);
        }
    }

    /// Writes a section for each group.
    public void write(SimTime end, Html html) {
        groups.forEach((group, lanes) -> {
            html.section(
                    "Timeline: "
                            + group
                            + (cutGroups.contains(group)
                                    ? ", the first " + MAX_LANES_PER_GROUP
                                    : ""));
            html.appendRaw("<div class=\"card spans\">");
            TimeAxis.write(end, html);
            var states =
                    lanes.values().stream()
                            .flatMap(List::stream)
                            .map(Span::state)
                            .distinct()
                            .toList();
            lanes.keySet().stream()
                    .sorted(NameRanges.NATURAL_ORDER)
                    .forEach(name -> {
                        var lane = new Lane(name, HEIGHT);
                        for (var span : lanes.get(name)) {
                            var from = new SimTime(span.period.from());
                            var to = new SimTime(span.period.to());
                            lane.add(
                                    new Lane.Mark(
                                            from,
                                            to,
                                            0,
                                            HEIGHT,
                                            ink(states.indexOf(span.state)),
                                            "",
                                            () ->
                                                    "%s, %s to %s"
                                                            .formatted(
                                                                    span.state,
                                                                    Timestamps.formatInstant(from),
                                                                    Timestamps.formatInstant(to))));
                        }
                        lane.write(end, List.of(), MAX_LANE_BYTES, html);
                    });
            html.appendRaw("<ul class=\"legend\">");
            for (int i = 0; i < states.size(); i++) {
                TimelineHtml.writeLegendBar(ink(i), HEIGHT, states.get(i), html);
            }
            html.appendRaw("</ul></div>\n");
        });
    }

    private static String ink(int state) {
        return "f-curve-" + (1 + state % COLOURS);
    }
}
