package io.faultline.scenario.compare;

import io.faultline.report.impact.ImpactDistribution;
import io.faultline.report.impact.ImpactTable;
import io.faultline.report.impact.ImpactWording;
import io.faultline.report.json.JsonObject;
import io.faultline.scenario.store.StoredRuns.Made;
import io.faultline.scenario.store.StoredRuns.Row;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Builds the side-by-side table of fault impact for a comparison of two results, from the runs
/// that have a counterpart. Sweeps get no table, since their cells are different scenarios.
record ImpactComparison(Pairing pairing) {

    /// Empty if neither side recorded its impact.
    Optional<ImpactTable> table() {
        var base = table(Pairing.Pair::before);
        var other = table(Pairing.Pair::after);
        var missing = new ImpactTable(List.of(), List.of("no impact was recorded"));
        return base.or(() -> other)
                .map(_ -> ImpactTable.comparisonTable(base.orElse(missing), other.orElse(missing)));
    }

    private Optional<ImpactTable> table(Function<Pairing.Pair, Row> side) {
        var runs = pairing.allPairs();
        return pairing.before().kind() == Made.RUN && !runs.isEmpty()
                ? side.apply(runs.getFirst()).impact().map(ImpactWording::table)
                : distribution(side).toTable(runs.size());
    }

    Optional<JsonObject> impactJson(Function<Pairing.Pair, Row> side) {
        return distribution(side).toJson();
    }

    private ImpactDistribution distribution(Function<Pairing.Pair, Row> side) {
        if (pairing.before().kind() == Made.SWEEP) {
            return ImpactDistribution.EMPTY;
        }
        return ImpactDistribution.merge(
                pairing.allPairs().stream()
                        .filter(Pairing.Pair::isSampled)
                        .map(side)
                        .flatMap(row ->
                                row
                                        .impact()
                                        .map(it -> ImpactDistribution.of(row.seed(), it))
                                        .stream())
                        .toList());
    }
}
