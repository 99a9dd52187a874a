package io.faultline.scenario.tune;

import io.faultline.report.metric.Metrics;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.tune.TimeoutAnswer.Trial;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// The sentences and the table of a [TimeoutAnswer], for the terminal, the JSON and the page.
record TimeoutWording(TimeoutAnswer answer) {

    private TimeoutGoal goal() {
        return answer.goal();
    }

    String headline() {
        var now = answer.path() + "=" + answer.current().text();
        var advised = answer.path() + "=" + answer.subject().text();
        boolean isOfDowntime = goal() instanceof TimeoutGoal.Downtime;
        var meets = (isOfDowntime ? " gives " : " meets ") + goal();
        return switch (answer.verdict()) {
            case BETTER -> advised + meets + "; " + whyBetter();
            case MIXED ->
                    "%s%s, but its retries may add %s to the load"
                            .formatted(
                                    advised,
                                    meets,
                                    Quantity.share(answer.addedLoad(answer.subject())));
            case TODAY -> "keep %s, which%s".formatted(now, meets);
            case UNREACHED ->
                    "no value of %s%s, so the disk, the network or the service is the problem"
                            .formatted(answer.path(), meets);
            default ->
                    answer.keepsCurrent()
                            ? "keep %s; the data cannot tell whether it%s".formatted(now, meets)
                            : "%s, and the data prove no value that%s"
                                    .formatted(
                                            answer.objection().orElse(now + " is too short"),
                                            meets);
        };
    }

    private String whyBetter() {
        var now = answer.current();
        if (answer.objection().isPresent()) {
            return answer.objection().get();
        }
        if (goal() instanceof TimeoutGoal.Downtime || now.figure().low() > goal().allowed()) {
            return "with the current %s, %s".formatted(now.text(), figure(now.figure()));
        }
        return "the current %s is longer than it needs to be".formatted(now.text());
    }

    /// By their labels, each without a full stop.
    SequencedMap<String, String> facts() {
        var trial = answer.subject();
        var facts = new LinkedHashMap<String, String>();
        var detection = trial.forecast().detection();
        facts.put(
                trial.text(),
                figure(trial.figure())
                        + formatInterval(trial.figure())
                        + (detection.isPresent()
                                ? "; detection took up to " + Quantity.time(detection.getAsLong())
                                : ""));
        range().ifPresent(it -> facts.put("range", it));
        answer.limit().ifPresent(it -> facts.put("limit", it));
        trial.forecast()
                .mainCause()
                .flatMap(it -> DataNotes.basis(it, trial.nanos()))
                .ifPresent(it -> facts.put("data", it));
        trial.forecast()
                .mainCause()
                .flatMap(this::toMeasure)
                .ifPresent(it -> facts.put("measure", it));
        if (goal() instanceof TimeoutGoal.Downtime) {
            facts.put("omitted", "the time for which a node stalls without a failover");
        }
        DataNotes.omitted(trial.forecast()).ifPresent(it -> facts.put("runs", it));
        margin(trial).ifPresent(it -> facts.put("margin", it));
        if (goal().metric() == Metrics.ROUNDS_BROKEN) {
            usualRule(trial).ifPresent(it -> facts.put("compare", it));
        }
        return facts;
    }

    private Optional<String> toMeasure(Cause cause) {
        if (goal() instanceof TimeoutGoal.Downtime) {
            return Optional.empty();
        }
        if (answer.verdict() == Verdict.UNSURE) {
            return DataNotes.toMeasure(cause, goal().allowed());
        }
        double daily = RateBudget.DAILY.perDay();
        return goal() instanceof TimeoutGoal.Rate && answer.subject().figure().high() > daily
                ? DataNotes.toMeasure(cause, daily)
                        .map("the goal is loose; for one a day, "::concat)
                : Optional.empty();
    }

    private String figure(Estimate figure) {
        return goal().format(figure.value()) + " " + goal().unit();
    }

    private String formatInterval(Estimate figure) {
        var interval = figure.formatInterval(goal()::format);
        return interval.isEmpty() ? "" : " (95 % interval: " + interval + ")";
    }

    private Optional<String> range() {
        if (answer.possible().isEmpty() || answer.possible().equals(answer.proven())) {
            return Optional.empty();
        }
        var from = answer.possible().get().text();
        if (answer.proven().isEmpty()) {
            return Optional.of(
                    "the data allow %s and above; they rule out less, and prove none"
                            .formatted(from));
        }
        var to = answer.proven().get().text();
        return Optional.of(
                goal() instanceof TimeoutGoal.Downtime
                        ? "the data allow values from %s; %s has the least upper bound"
                                .formatted(from, to)
                        : "the data allow %s to %s; they rule out less, and prove %2$s and above"
                                .formatted(from, to));
    }

    private Optional<String> margin(Trial trial) {
        var forecast = trial.forecast();
        var parts = new ArrayList<String>();
        lostHeartbeats(forecast).ifPresent(parts::add);
        forecast.mainCause()
                .ifPresent(it -> {
                    var slower = goal().figure(forecast.rate(TimeoutAnswer.SLOWDOWN), forecast);
                    parts.add(
                            "if each %s is slower by half, %s%s"
                                    .formatted(
                                            it.lengths().noun(),
                                            figure(slower),
                                            formatInterval(slower)));
                });
        if (goal() instanceof TimeoutGoal.Share) {
            var attempts = answer.attempts(trial);
            parts.add(
                    attempts.high() == 1
                            ? "no retries add load"
                            : "retries make %s attempts per request"
                                    .formatted(
                                            BigDecimal.valueOf(attempts.value())
                                                    .round(new MathContext(3))
                                                    .toPlainString()));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
    }

    private static Optional<String> usualRule(Trial trial) {
        return trial.forecast()
                .mainCause()
                .map(cause -> {
                    double twice = 2 * cause.lengths().distribution().quantile(0.5);
                    int workers = trial.scenario().topology().partitions();
                    double broken =
                            1 - StrictMath.pow(1 - cause.lengths().counted(twice).value(), workers);
                    return "the usual rule of twice the median, %s, breaks %s of the rounds of %s"
                            .formatted(
                                    Quantity.time(Math.round(twice)),
                                    Quantity.share(broken),
                                    Quantity.count(workers, "worker"));
                });
    }

    /// The heading, and a row for each value that is shown.
    List<List<String>> table() {
        var rows = new ArrayList<List<String>>();
        var unit =
                goal().unit().replaceFirst("^of ", "").replace("requests fail", "failed requests");
        rows.add(List.of("", answer.path(), unit, "95 % interval", "goal", "detection"));
        for (var trial : answer.shown()) {
            var figure = trial.figure();
            var detection = trial.forecast().detection();
            rows.add(
                    List.of(
                            roleOf(trial),
                            trial.text(),
                            goal().format(figure.value()),
                            figure.formatInterval(goal()::format),
                            statusOf(figure),
                            detection.isPresent() ? Quantity.time(detection.getAsLong()) : ""));
        }
        var kept = new ArrayList<List<String>>();
        rows.forEach(_ -> kept.add(new ArrayList<>()));
        for (int column = 0; column < rows.getFirst().size(); column++) {
            int at = column;
            if (rows.stream().skip(1).anyMatch(it -> !it.get(at).isEmpty())) {
                for (int row = 0; row < rows.size(); row++) {
                    kept.get(row).add(rows.get(row).get(column));
                }
            }
        }
        return kept;
    }

    private String roleOf(Trial trial) {
        if (trial.nanos() == answer.current().nanos()) {
            return "current";
        }
        return trial.nanos() == answer.subject().nanos() ? "proposed" : "";
    }

    private String statusOf(Estimate figure) {
        if (Double.isInfinite(goal().allowed())) {
            return "";
        }
        if (figure.high() <= goal().allowed()) {
            return "met";
        }
        return figure.low() > goal().allowed() ? "missed" : "unsure";
    }

    static Optional<String> lostHeartbeats(Forecast forecast) {
        long count = forecast.lostHeartbeats().orElse(-1);
        if (count < 1) {
            return count < 0
                    ? Optional.empty()
                    : Optional.of("one lost heartbeat can cause a failover");
        }
        return Optional.of(
                "it survives "
                        + (count == 1
                                ? "one lost heartbeat"
                                : count + " lost heartbeats in a row"));
    }
}
