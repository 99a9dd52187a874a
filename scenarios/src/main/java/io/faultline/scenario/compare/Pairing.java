package io.faultline.scenario.compare;

import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.store.StoredRuns;
import io.faultline.scenario.store.StoredRuns.Cell;
import io.faultline.scenario.store.StoredRuns.Row;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;

/// Matches the runs of two stored results into pairs for a paired statistical test.
///
/// Sweep cells are matched by parameter values, and runs by seed. If the results share no seed,
/// runs are paired in seed order, so each pair also contains random variation. Runs of different
/// cells with the same seed are correlated, so they are averaged into one pair.
///
/// @param before the base results
/// @param after the new results
/// @param commonCells the cells that both results have
/// @param sameSeeds whether the runs of a pair have the same seed
/// @param pairsBySeed for each seed, the matched runs of each cell
record Pairing(
        StoredRuns before,
        StoredRuns after,
        List<Cells> commonCells,
        boolean sameSeeds,
        List<List<Pair>> pairsBySeed) {

    /// A base run and its counterpart.
    record Pair(Row before, Row after) {
        /// Whether both runs were stored with their measurements.
        boolean isSampled() {
            return before.isSampled() && after.isSampled();
        }
    }

    /// Two cells with the same values.
    record Cells(Cell before, Cell after) {}

    static Pairing of(StoredRuns before, StoredRuns after) {
        var cells = new ArrayList<Cells>();
        for (var cell : before.cells()) {
            after.cells().stream()
                    .filter(other -> other.variedSettings().equals(cell.variedSettings()))
                    .findFirst()
                    .ifPresent(other -> cells.add(new Cells(cell, other)));
        }
        var seedsBefore = seeds(cells.stream().map(Cells::before).toList());
        var seedsAfter = seeds(cells.stream().map(Cells::after).toList());
        var common = new ArrayList<>(seedsBefore);
        common.retainAll(new HashSet<>(seedsAfter));
        boolean sameSeeds = !common.isEmpty();
        return new Pairing(
                before,
                after,
                cells,
                sameSeeds,
                sameSeeds
                        ? pairsBySeed(cells, common, common)
                        : pairsBySeed(cells, List.copyOf(seedsBefore), List.copyOf(seedsAfter)));
    }

    private static Collection<Long> seeds(List<Cell> cells) {
        var seeds = new TreeSet<Long>();
        cells.forEach(cell -> cell.rows().forEach(row -> seeds.add(row.seed())));
        return seeds;
    }

    private static List<List<Pair>> pairsBySeed(
            List<Cells> cells, List<Long> before, List<Long> after) {
        int size = Math.min(before.size(), after.size());
        var pairs = new ArrayList<List<Pair>>();
        for (int i = 0; i < size; i++) {
            pairs.add(new ArrayList<>());
        }
        for (var cell : cells) {
            var rowsBefore = runsBySeed(cell.before());
            var rowsAfter = runsBySeed(cell.after());
            for (int i = 0; i < size; i++) {
                var one = rowsBefore.get(before.get(i));
                var other = rowsAfter.get(after.get(i));
                if (one != null && other != null) {
                    pairs.get(i).add(new Pair(one, other));
                }
            }
        }
        pairs.removeIf(List::isEmpty);
        return pairs;
    }

    private static Map<Long, Row> runsBySeed(Cell cell) {
        var rows = new HashMap<Long, Row>();
        cell.rows().forEach(row -> rows.put(row.seed(), row));
        return rows;
    }

    /// All pairs of runs.
    List<Pair> allPairs() {
        return pairsBySeed.stream().flatMap(List::stream).toList();
    }

    /// The number of [#pairsBySeed] that have metrics.
    int sampledPairCount() {
        return (int)
                pairsBySeed.stream().filter(it -> it.stream().anyMatch(Pair::isSampled)).count();
    }

    /// Whether only some of the pairs have metrics.
    boolean isSample() {
        return sampledPairCount() < pairsBySeed.size();
    }

    /// Whether the runs of every pair have the same trace fingerprint.
    boolean hasIdenticalTraces() {
        return sameSeeds
                && allPairs().stream()
                        .allMatch(pair ->
                                pair.before().fingerprint().equals(pair.after().fingerprint()));
    }

    /// The seeds that are compared.
    Seeds seeds() {
        return Seeds.of(allPairs().stream().map(pair -> pair.after().seed()).distinct().toList());
    }

    /// The values of a metric in the pairs in which both runs have it.
    PairedDifference difference(ComparedMetric figure) {
        if (figure.equals(ComparedMetric.FAILURE_RATE)) {
            return difference(figure, Pairing::failureIndicator, Pairing::failureIndicator);
        }
        return difference(
                figure,
                row -> orNaN(before.measuredValue(row, figure.name())),
                row -> orNaN(after.measuredValue(row, figure.name())));
    }

    private static double orNaN(OptionalDouble value) {
        return value.orElse(Double.NaN);
    }

    private static double failureIndicator(Row row) {
        return row.isInconclusive() ? Double.NaN : row.isFailure() ? 1 : 0;
    }

    private PairedDifference difference(
            ComparedMetric figure, ToDoubleFunction<Row> ofBefore, ToDoubleFunction<Row> ofAfter) {
        var valuesBefore = new ArrayList<Double>();
        var valuesAfter = new ArrayList<Double>();
        for (var runs : pairsBySeed) {
            double sumBefore = 0;
            double sumAfter = 0;
            int count = 0;
            for (var pair : runs) {
                double one = ofBefore.applyAsDouble(pair.before());
                double other = ofAfter.applyAsDouble(pair.after());
                if (!Double.isNaN(one) && !Double.isNaN(other)) {
                    sumBefore += one;
                    sumAfter += other;
                    count++;
                }
            }
            if (count > 0) {
                valuesBefore.add(sumBefore / count);
                valuesAfter.add(sumAfter / count);
            }
        }
        return new PairedDifference(figure, toArray(valuesBefore), toArray(valuesAfter));
    }

    private static double[] toArray(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).toArray();
    }
}
