package io.faultline.scenario.search;

import io.faultline.report.html.Html;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/// Which program calls which, drawn as an arc diagram, in which no arrow crosses a name.
///
/// @param callees has an entry for every program
record ServiceMap(SortedMap<String, SortedSet<String>> callees) {
    private static final int CHARACTER_WIDTH = 8;
    private static final int GAP = 24;
    private static final int BOX_HEIGHT = 28;

    /// How much higher an arc is for each program that it passes.
    private static final int ARC_STEP = 12;

    /// Callers before their callees, as far as there are no cycles.
    private List<String> order() {
        var left = new ArrayList<>(callees.keySet());
        var order = new ArrayList<String>();
        while (!left.isEmpty()) {
            var next =
                    left.stream()
                            .filter(it ->
                                    left.stream()
                                            .noneMatch(other ->
                                                    !other.equals(it)
                                                            && callees.get(other).contains(it)))
                            .findFirst()
                            .orElse(left.getFirst());
            left.remove(next);
            order.add(next);
        }
        return order;
    }

    String describe() {
        return order().stream()
                .filter(it -> !callees.get(it).isEmpty())
                .map(it -> it + " → " + String.join(", ", callees.get(it)))
                .collect(Collectors.joining("; "));
    }

    void write(Html html) {
        var names = order();
        int width =
                2 * GAP + CHARACTER_WIDTH * names.stream().mapToInt(String::length).max().orElse(0);
        int pitch = width + GAP;
        int top = GAP + ARC_STEP * names.size();
        html.write(
                "<div class=\"scroll\" tabindex=\"0\"><svg class=\"map\" role=\"img\""
                        + " aria-label=\"%s\" width=\"%s\" height=\"%s\">",
                describe(), pitch * names.size(), top + BOX_HEIGHT + 2);
        for (int i = 0; i < names.size(); i++) {
            int left = 1 + i * pitch;
            html.write(
                    "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"6\"/><text x=\"%s\""
                            + " y=\"%s\">%s</text>",
                    left,
                    top,
                    width,
                    BOX_HEIGHT,
                    left + width / 2,
                    top + BOX_HEIGHT / 2,
                    names.get(i));
            for (var callee : callees.get(names.get(i))) {
                int target = names.indexOf(callee);
                int from = left + width - GAP;
                int to = 1 + target * pitch + GAP / 2;
                int peak = top - GAP - ARC_STEP * Math.abs(target - i);
                html.write(
                        "<path d=\"M%s %sC%s %s %s %s %s %sm-4 -7l4 7l4 -7\"/>",
                        from, top, from, peak, to, peak, to, top);
            }
        }
        html.appendRaw("</svg></div>");
    }
}
