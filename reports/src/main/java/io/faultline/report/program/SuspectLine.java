package io.faultline.report.program;

import io.faultline.report.program.Evidence.Line;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A log record of a failing run that may show the cause.
///
/// @param template identifies records of its kind in all runs
/// @param weight how relevant it is by the evidence of its own run; 100 for an error of the failing
///   host after the operation that failed
/// @param isProblem whether it is a warning or an error
public record SuspectLine(int template, int weight, boolean isProblem, Line line) {

    /// Its weight times its rarity in passing runs.
    public double score(PassingRuns passing) {
        return weight * passing.rarity(this);
    }

    /// The suspects by descending score. Of those that a host printed at once and that are equally
    /// frequent, only the first is kept: passing runs cannot tell them apart.
    public static List<SuspectLine> ranked(List<SuspectLine> all, PassingRuns passing, int limit) {
        var ranked = new ArrayList<SuspectLine>();
        all.stream()
                .filter(it -> it.score(passing) > 0)
                .sorted(
                        Comparator.comparingDouble((SuspectLine it) -> -it.score(passing))
                                .thenComparingInt(it -> it.line.entry()))
                .takeWhile(_ -> ranked.size() < limit)
                .filter(it -> ranked.stream().noneMatch(other -> it.repeats(other, passing)))
                .forEachOrdered(ranked::add);
        return ranked;
    }

    private boolean repeats(SuspectLine other, PassingRuns passing) {
        return passing.runs() > 0
                && passing.count(template) == passing.count(other.template)
                && line.host().equals(other.line.host())
                && Math.abs(line.time().nanos() - other.line.time().nanos())
                        <= LogClassifier.SAME_RECORD;
    }
}
