package io.faultline.report.sequence;

import io.faultline.model.Kind;
import io.faultline.report.html.Html;
import io.faultline.report.sequence.Step.Type;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Draws the lanes of one row of a sequence diagram. A lifeline shows whether its entity is down,
/// and otherwise its role.
final class Lifelines {
    private static final int TOTAL_WIDTH = 560;
    private static final int MAX_LANE_WIDTH = 130;
    private static final int CHARACTER_WIDTH = 6;
    private static final int CAPITAL_WIDTH = 8;
    private static final int ARROW_Y = 22;
    private static final List<Integer> ROLE_COLOURS = List.of(7, 1, 3, 5, 4, 8);

    private final List<String> lanes;
    private final int laneWidth;
    private final List<String> roles = new ArrayList<>();

    /// By lane; looked up, never iterated.
    private final Map<String, String> styles = new HashMap<>();

    Lifelines(List<String> lanes) {
        this.lanes = lanes;
        laneWidth = Math.min(MAX_LANE_WIDTH, TOTAL_WIDTH / lanes.size());
    }

    /// Follows a step, whether or not it is shown.
    void advance(Step step) {
        switch (step.type()) {
            case START -> styles.remove(step.lane());
            case STOP -> styles.put(step.lane(), "down");
            case ROLE -> styles.put(step.lane(), roleStyle(step.label()));
            default -> {}
        }
    }

    private String roleStyle(String role) {
        if (!roles.contains(role) && roles.size() < ROLE_COLOURS.size()) {
            roles.add(role);
        }
        return roles.contains(role)
                ? "role s-curve-" + ROLE_COLOURS.get(roles.indexOf(role))
                : "up";
    }

    void writeNames(Html html) {
        html.write("<svg width=\"%s\" height=\"26\">", width());
        lanes.forEach(it -> text(centre(it), 18, it, laneWidth, html));
        html.appendRaw("</svg>");
    }

    void writeLegend(Html html) {
        html.appendRaw("<ul class=\"legend\">");
        roles.forEach(it -> writeKey(roleStyle(it), it, html));
        writeKey("down", "down", html);
        writeKey("call", "call", html);
        writeKey("response", "response", html);
        writeKey("drop", "not delivered (×)", html);
        html.appendRaw("</ul>\n");
    }

    private static void writeKey(String style, String meaning, Html html) {
        html.write(
                "<li><svg class=\"sign\" width=\"24\" height=\"10\"><line class=\"%s\" x2=\"24\""
                        + " y1=\"5\" y2=\"5\"/></svg>%s</li>",
                style, meaning);
    }

    /// @param step empty for a row that stands for omitted steps
    void write(Optional<Step> step, Html html) {
        html.write(
                "<svg width=\"%s\" height=\"%s\" aria-hidden=\"true\">",
                width(), step.isPresent() ? ARROW_Y + 10 : 16);
        for (var lane : lanes) {
            html.write(
                    "<line class=\"%s\" x1=\"%s\" x2=\"%s\" y2=\"100%\"/>",
                    styles.getOrDefault(lane, "up"), centre(lane), centre(lane));
        }
        step.ifPresent(it -> {
            if (it.lane().equals(it.sender())) {
                writeBox(it, html);
            } else {
                writeArrow(it, html);
            }
        });
        html.appendRaw("</svg>");
    }

    private void writeBox(Step step, Html html) {
        boolean hasLane = lanes.contains(step.lane());
        int centre = hasLane ? centre(step.lane()) : width() / 2;
        int width = (hasLane ? laneWidth : width()) - 4;
        html.write(
                "<rect class=\"box-%s\" x=\"%s\" y=\"6\" width=\"%s\" height=\"20\" rx=\"5\"/>",
                Kind.name(step.type()), centre - width / 2, width);
        text(centre, 20, step.label(), width, html);
    }

    private void writeArrow(Step step, Html html) {
        int from = centre(step.sender());
        int direction = Integer.signum(centre(step.lane()) - from);
        boolean isDrop = step.type() == Type.DROP;
        int to = centre(step.lane()) - direction * (isDrop ? 14 : 3);
        html.write(
                "<line class=\"%s\" x1=\"%s\" x2=\"%s\" y1=\"%s\" y2=\"%s\"/>",
                Kind.name(step.type()), from, to, ARROW_Y, ARROW_Y);
        html.write(
                "<path class=\"%s\" d=\"M%s %s%s\"/>",
                isDrop ? "drop" : "call",
                to,
                ARROW_Y,
                isDrop
                        ? "m-4 -4l8 8m0 -8l-8 8"
                        : direction > 0 ? "m-7 -4l7 4l-7 4" : "m7 -4l-7 4l7 4");
        text((from + to) / 2, ARROW_Y - 6, step.label(), Math.abs(to - from) + laneWidth, html);
    }

    private static void text(int x, int y, String text, int room, Html html) {
        html.write("<text x=\"%s\" y=\"%s\">%s</text>", x, y, shortenToWidth(text, room));
    }

    /// Capitals are wider, and SQL has many of them.
    static String shortenToWidth(String text, int pixels) {
        int length = 0;
        int left = pixels;
        while (length < text.length()) {
            left -= Character.isUpperCase(text.charAt(length)) ? CAPITAL_WIDTH : CHARACTER_WIDTH;
            if (left < 0) {
                break;
            }
            length++;
        }
        return SequenceDiagram.shorten(text, Math.max(1, length));
    }

    private int centre(String lane) {
        return lanes.indexOf(lane) * laneWidth + laneWidth / 2;
    }

    private int width() {
        return lanes.size() * laneWidth;
    }
}
