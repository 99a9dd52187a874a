package io.faultline.report.sequence;

import io.faultline.model.entity.StateRecorder.Point;
import io.faultline.model.entity.StateRecorder.Variable;
import io.faultline.report.html.Html;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Renders a [MessageSequence] for the HTML report. Each row expands to the state of its entity,
/// without JavaScript. It needs `sequence.css`; `sequence.js` only scrolls it.
public final class SequenceDiagram {
    private static final int MAX_SUMMARY_LENGTH = 150;
    private static final int MAX_SHORT_VALUE_LENGTH = 28;

    /// Of all values in one state.
    private static final int MAX_STATE_LENGTH = 6_000;

    private final MessageSequence sequence;
    private final Map<Point, List<Variable>> states;
    private final Lifelines lifelines;
    private final Html rows = Html.fragment();
    private int omitted;

    private SequenceDiagram(MessageSequence sequence) {
        this.sequence = sequence;
        states = sequence.states();
        lifelines = new Lifelines(sequence.lanes());
    }

    /// Writes nothing if there are no steps.
    public static void write(MessageSequence sequence, Html html) {
        if (!sequence.steps().isEmpty() && !sequence.lanes().isEmpty()) {
            new SequenceDiagram(sequence).writeTo(html);
        }
    }

    private void writeTo(Html html) {
        var chosen = sequence.steps().stream().map(Step::index).collect(Collectors.toSet());
        sequence.forEachStep(step -> {
            if (chosen.contains(step.index())) {
                writeGap();
                lifelines.advance(step);
                writeRow(step);
            } else {
                lifelines.advance(step);
                omitted++;
            }
        });
        var caption = Html.fragment();
        caption.write(
                "%s Time runs downwards, and a message appears when it arrives or is dropped."
                    + " Select a step to see %s; <code>faultline replay</code> prints all steps.",
                sequence.violation()
                        .map(it ->
                                "The steps that led to the violation of "
                                        + it.name()
                                        + "; a bar marks its direct causes.")
                        .orElse("A sample of the steps of this run."),
                states.isEmpty() ? "all of it" : "the state of its entity");
        writeFrame("Messages", caption, lifelines, rows, html);
    }

    static void writeFrame(String title, Html caption, Lifelines lifelines, Html rows, Html html) {
        html.section("sequence", title);
        html.appendRaw("<div class=\"card sequence\">");
        html.appendRaw("<p class=\"look\">" + caption + "</p>");
        lifelines.writeLegend(html);
        html.appendRaw(
                "<div class=\"steps\" tabindex=\"0\"><div><div class=\"step names\"><time></time>");
        lifelines.writeNames(html);
        html.appendRaw("</div>\n" + rows + "</div></div></div>\n");
    }

    private void writeGap() {
        if (omitted > 0) {
            rows.appendRaw("<div class=\"step gap\"><time></time>");
            lifelines.write(Optional.empty(), rows);
            rows.write("<span>⋮ %s omitted</span></div>\n", Quantity.count(omitted, "step"));
        }
        omitted = 0;
    }

    private void writeRow(Step step) {
        var description = sequence.describe(step);
        rows.write(
                "<details><summary class=\"step%s\"><time>%s</time>",
                sequence.isWitness(step)
                        ? " cause failure"
                        : sequence.isMarked(step) ? " cause" : "",
                Quantity.inMilliseconds(step.entry().time().toString()));
        lifelines.write(Optional.of(step), rows);
        rows.write(
                "<span>%s<small>%s</small></span></summary><div class=\"state\">",
                shorten(description, MAX_SUMMARY_LENGTH),
                shorten(changes(step), MAX_SUMMARY_LENGTH));
        rows.write(
                "<p><code>%s</code>%s</p>",
                shorten(description, MAX_STATE_LENGTH),
                step.isMessage() ? " Sent " + Quantity.time(step.delay()) + " earlier." : "");
        sequence.points(step).stream().filter(states::containsKey).forEach(this::writeState);
        rows.appendRaw("</div></details>\n");
    }

    private String changes(Step step) {
        return states.getOrDefault(new Point(step.index(), step.lane()), List.of()).stream()
                .filter(it -> step.beginsEvent() && it.hasChanged())
                .map(it -> StateChange.describe(it, MAX_SHORT_VALUE_LENGTH))
                .collect(Collectors.joining("; "));
    }

    private void writeState(Point point) {
        var variables = states.get(point);
        var longOnes =
                variables.stream().filter(it -> it.after().length() > MAX_SHORT_VALUE_LENGTH);
        int share = MAX_STATE_LENGTH / Math.max(1, (int) longOnes.count());
        int room = Math.max(MAX_SHORT_VALUE_LENGTH, share);
        rows.write(
                "<h4>%s after this step%s</h4><dl>",
                point.host(), variables.isEmpty() ? " has no state" : "");
        for (var variable : variables) {
            rows.write("<dt>%s</dt><dd>", variable.name());
            if (variable.hasChanged()) {
                rows.write(
                        "<del>%s</del> <ins>%s</ins>",
                        shorten(variable.before(), room), shorten(variable.after(), room));
            } else {
                rows.appendText(shorten(variable.after(), room));
            }
            rows.appendRaw("</dd>");
        }
        rows.appendRaw("</dl>");
    }

    /// Printable text with a maximum length.
    static String shorten(String text, int length) {
        return Printable.sanitize(
                text.length() <= length ? text : Printable.truncate(text, length - 1));
    }
}
