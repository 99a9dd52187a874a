package io.faultline.scenario.tune;

import io.faultline.report.metric.Ratio;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.format.MeasuredTail;
import io.faultline.scenario.sweep.Axis;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;

/// Says what a candidate's rate is against a budget, and what that rests on: the amount of data,
/// and the tail beyond it.
final class RateCaveats {

    /// If none of n values exceeds a limit, fewer than 3 in n do, at 95% confidence.
    private static final int RULE_OF_THREE = 3;

    private RateCaveats() {}

    /// Each without a full stop.
    static List<String> of(TuningGoal goal, TuningCandidate runs) {
        if (goal.budget().isPresent()) {
            return ofFailovers(goal.budget().get(), runs);
        }
        if (goal.boundsErrorRate()
                && runs.pooledMeasurement(goal.metric()).orElse(null) instanceof Ratio errors
                && !errors.isEmpty()) {
            return ofErrors(goal.threshold().bound(), errors, runs);
        }
        return List.of();
    }

    private static List<String> ofFailovers(RateBudget budget, TuningCandidate runs) {
        var forecast = runs.forecast();
        var rate = runs.failoverRate();
        var interval = budget.formatInterval(rate);
        var sentences = new ArrayList<String>();
        sentences.add(
                "%s: %s needless failovers per %s%s%s"
                        .formatted(
                                runs.cell().label(),
                                budget.format(rate.value()),
                                budget.period(),
                                interval.isEmpty() ? "" : " (95 % interval: " + interval + ")",
                                forecast.detection().isPresent()
                                        ? "; detection takes up to "
                                                + Quantity.time(forecast.detection().getAsLong())
                                        : ""));
        for (var limit : forecast.limits()) {
            double needed = RULE_OF_THREE * limit.perDay() / budget.perDay() * limit.tail().count();
            if (needed > limit.tail().count()) {
                sentences.add(
                        beyondData(
                                "each " + limit.noun(),
                                limit.tail(),
                                paretoTail(limit.tail()),
                                needed));
            } else if (Double.isInfinite(limit.tail().data().max())
                    && forecast.detection().orElse(Long.MAX_VALUE) > limit.tail().end()) {
                sentences.add(
                        "the timeout lies beyond the data: the length of each %s is known up to %s, and some are longer. The result assumes %s; wider buckets would settle it"
                                .formatted(
                                        limit.noun(),
                                        Quantity.time(Math.round(limit.tail().end())),
                                        paretoTail(limit.tail())));
            }
        }
        if (!forecast.omitted().isEmpty()) {
            sentences.add(
                    "only whole runs show the effect of %s, and these cover %s; to lower the bound, lengthen phases.chaos"
                            .formatted(
                                    String.join(" and ", forecast.omitted()),
                                    Quantity.time(
                                            runs.runs()
                                                    * runs.scenario().phases().chaos().toNanos())));
        } else if (!rate.equals(forecast.rate()) && rate.low() > forecast.rate().high()) {
            sentences.add(
                    "whole runs have more needless failovers than pauses and losses explain, so"
                            + " they give the rate");
        }
        return sentences;
    }

    private static List<String> ofErrors(double budget, Ratio errors, TuningCandidate runs) {
        var interval = Confidence.ofShare(errors.hits(), errors.of());
        var sentences = new ArrayList<String>();
        sentences.add(
                "%s: in all %s, %s of %s failed (95 %% interval: %s)%s"
                        .formatted(
                                runs.cell().label(),
                                Quantity.count(runs.runs(), "run"),
                                Quantity.count(errors.hits()),
                                Quantity.count(errors.of(), "request"),
                                String.join(" to ", interval.percent()),
                                interval.high() > budget && errors.share() <= budget
                                        ? "; to confirm the goal, raise --confirm or lengthen"
                                                + " phases.chaos"
                                        : ""));
        MeasuredTail.in(Axis.settingsByPath(runs.scenario()))
                .forEach((setting, tail) -> {
                    if (RULE_OF_THREE / budget > tail.count()) {
                        var assumed =
                                Double.isFinite(tail.data().max())
                                        ? "that none is longer, unless you add tail=pareto to"
                                                + " empirical(…)"
                                        : paretoTail(tail);
                        sentences.add(beyondData(setting, tail, assumed, RULE_OF_THREE / budget));
                    }
                });
        return sentences;
    }

    private static String paretoTail(MeasuredTail tail) {
        return "a Pareto tail of shape "
                + BigDecimal.valueOf(tail.fit().shape()).round(new MathContext(2)).toPlainString();
    }

    private static String beyondData(
            String subject, MeasuredTail tail, String assumed, double needed) {
        return "the budget lies beyond the data: the length of %s is known from %s, up to %s. The result assumes %s; about %s would settle it"
                .formatted(
                        subject,
                        Quantity.count(tail.count(), "value"),
                        Quantity.time(Math.round(tail.end())),
                        assumed,
                        Quantity.count(
                                BigDecimal.valueOf(needed).round(new MathContext(2)).longValue(),
                                "value"));
    }
}
