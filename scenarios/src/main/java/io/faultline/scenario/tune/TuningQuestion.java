package io.faultline.scenario.tune;

import io.faultline.report.metric.Metrics;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.Durations;
import io.faultline.scenario.tune.TimeoutGoal.Downtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The goals of a tuning, and their answer if they ask for one timeout that a forecast can choose.
public final class TuningQuestion {

    private static final Pattern DOWNTIME = Pattern.compile("\\s*downtime\\s*(?:<=?([^/]+)/(.+))?");

    private final List<TuningGoal> goals = new ArrayList<>();
    private final List<String> minimised;
    private Optional<Downtime> downtime = Optional.empty();

    /// @param prices those of downtime
    /// @throws IllegalArgumentException if a goal is invalid
    public TuningQuestion(
            Scenario scenario,
            List<String> texts,
            List<String> minimised,
            Downtime prices,
            Consumer<String> notes) {
        this.minimised = minimised.stream().filter(it -> !Downtime.NAME.equals(it)).toList();
        if (minimised.contains(Downtime.NAME)) {
            downtime = Optional.of(prices);
        }
        for (var text : texts) {
            var parts = DOWNTIME.matcher(text);
            if (!parts.matches()) {
                goals.add(parse(text, scenario, notes));
            } else if (parts.group(1) == null) {
                downtime = Optional.of(prices);
            } else {
                var budget =
                        new RateBudget(
                                Durations.parse(parts.group(1).strip()).toNanos(),
                                parts.group(2).strip());
                downtime =
                        Optional.of(
                                new Downtime(prices.crashes(), prices.failover(), budget.perDay()));
            }
        }
    }

    /// A barrier without a detector fails over nothing, so its needless failures are broken rounds.
    private static TuningGoal parse(String text, Scenario scenario, Consumer<String> notes) {
        var goal = TuningGoal.parse(text);
        var protocol = scenario.protocol();
        if (goal.budget().isEmpty()
                || protocol.barrier().isEmpty()
                || LossBursts.heartbeat(scenario).isPresent()
                || goal.threshold().part().metric() == Metrics.ROUNDS_BROKEN) {
            return goal;
        }
        var meant = Metrics.ROUNDS_BROKEN.key() + "<=" + goal.budget().get();
        notes.accept(
                "this scenario has a barrier and no failure detector, so the goal is " + meant);
        return TuningGoal.parse(meant);
    }

    /// Without that of downtime.
    public List<TuningGoal> goals() {
        return goals;
    }

    public boolean isOfDowntime() {
        return downtime.isPresent();
    }

    /// Empty if only a race of whole runs can choose.
    ///
    /// @param varied the arguments of `--vary`
    /// @throws IllegalArgumentException if downtime is combined with anything but one timeout
    public Optional<TimeoutAnswer> answer(
            List<String> varied,
            Function<String, TimeoutGrid> grids,
            Forecasts forecasts,
            int seeds) {
        boolean isOfOneTimeout =
                varied.size() == 1
                        && !varied.getFirst().contains("=")
                        && varied.containsAll(minimised);
        if (isOfDowntime() && (!isOfOneTimeout || !goals.isEmpty())) {
            throw new IllegalArgumentException(
                    "downtime chooses one timeout of a model or of entities; name it with --vary,"
                            + " without values, and remove the other goals");
        }
        if (!isOfOneTimeout) {
            return Optional.empty();
        }
        var goal =
                goals.size() == 1
                        ? TimeoutGoal.of(goals.getFirst())
                        : downtime.map(TimeoutGoal.class::cast);
        return goal.map(it ->
                        new TimeoutSearch(grids.apply(varied.getFirst()), it, forecasts, seeds))
                .filter(TimeoutSearch::applies)
                .map(TimeoutSearch::answer);
    }
}
