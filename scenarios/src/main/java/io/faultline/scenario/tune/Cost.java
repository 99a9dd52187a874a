package io.faultline.scenario.tune;

import io.faultline.report.metric.Part;
import io.faultline.report.metric.Statistic;
import io.faultline.scenario.compare.Figure;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// What settings shall have as little of as possible, or as much.
///
/// @param figure a number that every run may have
/// @param most whether more of it is better
public record Cost(Figure figure, boolean most) {

    /// What `mistakes` stands for, the gravest first: what a detector takes for a failure, although
    /// a node is there or comes back by itself.
    private static final List<String> MISTAKES =
            List.of("false.failures", "unnecessary.failures", "false.suspicions");

    /// Reads what shall be small or great: metrics, statistics of them, or a word for some.
    ///
    /// @throws IllegalArgumentException with a sentence that says what would be right
    public static List<Cost> parseAll(List<String> texts, boolean most) {
        return texts.stream()
                .map(String::strip)
                .flatMap(text -> text.equals("mistakes") ? MISTAKES.stream() : Stream.of(text))
                .map(text -> parse(text, most))
                .distinct()
                .toList();
    }

    private static Cost parse(String name, boolean most) {
        var figure = new Figure(name);
        var part = Part.parse(figure.metric());
        var statistic = figure.statistic();
        if (!figure.name().equals(figure.metric()) && statistic.isEmpty()) {
            Statistic.parse(figure.name().substring(figure.metric().length()));
        }
        if (part.metric().isLatency() && statistic.isEmpty()) {
            throw new IllegalArgumentException(
                    "'%s' is a distribution, so you must name a statistic, as in '%s mean'"
                            .formatted(name, name));
        }
        if (!part.metric().isLatency() && statistic.isPresent()) {
            throw new IllegalArgumentException(
                    "'%s' is a single value and takes no statistic; write '%s'"
                            .formatted(figure.metric(), figure.metric()));
        }
        return new Cost(
                new Figure(
                        (part.name() + " " + statistic.map(Object::toString).orElse("")).strip()),
                most);
    }

    /// What it is in some runs, as a number that is better if it is smaller; nothing if they have
    /// none.
    OptionalDouble of(Trial trial) {
        var value = trial.value(figure);
        return most && value.isPresent() ? OptionalDouble.of(-value.getAsDouble()) : value;
    }

    /// The same, if as little of it as possible comes of the runs that are still to be made.
    OptionalDouble atBest(Trial trial) {
        return most ? of(trial) : trial.atBest(figure);
    }

    @Override
    public String toString() {
        return (most ? "maximise " : "minimise ") + figure;
    }
}
