package io.faultline.scenario.search;

import io.faultline.report.text.Quantity;
import io.faultline.scenario.guidance.CallCoverage.Row;
import io.faultline.scenario.guidance.CallCoverage.Status;
import io.faultline.scenario.guidance.EpisodePlanner.Remainder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How many of the faults at calls a search has tried, and what the rest would take.
public record TriedShare(long tried, long total, long runs, Remainder remainder) {
    /// Empty if there is no fault at a call.
    static Optional<TriedShare> of(List<Row> rows, long runs, Remainder remainder) {
        var cells =
                rows.stream()
                        .filter(it -> !it.call().isEmpty())
                        .flatMap(it -> it.cells().stream())
                        .toList();
        long tried = cells.stream().filter(it -> it.status() != Status.NOT_TRIED).count();
        return cells.isEmpty()
                ? Optional.empty()
                : Optional.of(new TriedShare(tried, cells.size(), runs, remainder));
    }

    /// Whether more seeds would try more.
    boolean isOpen() {
        return remainder.trials() > 0;
    }

    String describe() {
        return "%s of %s at calls tried"
                .formatted(Quantity.count(tried), Quantity.count(total, "fault"));
    }

    String describeWithRest() {
        return describeRest().isEmpty() ? describe() : describe() + "; " + describeRest();
    }

    /// Empty if all were tried.
    String describeRest() {
        var parts = new ArrayList<String>();
        long unreachable = total - tried - remainder.trials();
        if (isOpen()) {
            var rest = unreachable > 0 ? Quantity.count(remainder.trials()) + " more" : "the rest";
            parts.add(
                    tried == 0
                            ? rest + " need more seeds"
                            : "at this rate, %s would take about %s"
                                    .formatted(
                                            rest,
                                            Quantity.count(
                                                    Math.ceilDiv(remainder.trials() * runs, tried),
                                                    "more seed")));
        }
        if (unreachable > 0) {
            parts.add(
                    "for " + Quantity.count(unreachable) + ", the call did not come during chaos");
        }
        if (remainder.briefErrors() > 0) {
            parts.add(
                    "at "
                            + Quantity.count(remainder.briefErrors(), "call")
                            + ", 'error before' has only been brief");
        }
        return String.join("; ", parts);
    }
}
