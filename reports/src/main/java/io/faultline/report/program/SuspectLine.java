package io.faultline.report.program;

import io.faultline.report.program.Evidence.Line;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A log record of a failing run that is a candidate for the root cause. Candidates are ranked by
/// their weight times their rarity in passing runs.
///
/// @param template identifies records of its kind in all runs
/// @param weight its prior score, from the failing run alone; 100 is an error that the failing host
///   logged after the failed operation began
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
        var candidates =
                all.stream()
                        .filter(it -> it.score(passing) > 0)
                        .sorted(
                                Comparator.comparingDouble((SuspectLine it) -> -it.score(passing))
                                        .thenComparingInt(it -> it.line.entry()))
                        .toList();
        for (var candidate : candidates) {
            if (ranked.size() < limit
                    && ranked.stream().noneMatch(it -> candidate.isRedundantWith(it, passing))) {
                ranked.add(candidate);
            }
        }
        return ranked;
    }

    private boolean isRedundantWith(SuspectLine other, PassingRuns passing) {
        return passing.runCount() > 0
                && passing.runsWithTemplate(template) == passing.runsWithTemplate(other.template)
                && line.host().equals(other.line.host())
                && Math.abs(line.time().nanos() - other.line.time().nanos())
                        <= LogClassifier.SAME_RECORD_NANOS;
    }
}
