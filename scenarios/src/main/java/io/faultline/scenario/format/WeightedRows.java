package io.faultline.scenario.format;

import io.faultline.scenario.format.MeasuredTable.Row;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A table of values, each with how often it occurred.
///
/// @param count the column of the counts or weights
record WeightedRows(MeasuredTable table, int count) {

    /// Weights that are not counts are scaled to this total.
    private static final BigDecimal PARTS = BigDecimal.valueOf(1_000_000_000);

    private static final BigDecimal MAX_COUNT = BigDecimal.TEN.pow(15);

    static Optional<WeightedRows> of(MeasuredTable table) {
        return Optional.of(new WeightedRows(table, table.column(ColumnNames.COUNT)))
                .filter(it -> it.count >= 0 && !it.numbersTheRows());
    }

    /// Whether a first column `count` only says 1, 2, 3 and so on.
    private boolean numbersTheRows() {
        var top = table.top();
        return count == 0
                && top.size() > 2
                && table.names().getFirst().equalsIgnoreCase("count")
                && IntStream.of(0, 1)
                        .anyMatch(first ->
                                IntStream.range(0, top.size())
                                        .allMatch(i ->
                                                top.get(i)
                                                        .cell(0)
                                                        .equals(Integer.toString(first + i))));
    }

    LatencySeries read(LatencyFile file) {
        var times = TimeColumn.of(file, table, table.valueColumn(file, List.of(count)));
        var name = table.names().get(times.index());
        if (times.index() == table.column(ColumnNames.LOWER_BOUND)) {
            throw new IllegalArgumentException(
                    "the column '%s' has the lower bounds of buckets; add their upper bounds in a column 'to'"
                            .formatted(name));
        }
        var isChosen = MetricRows.in(table).choose(file);
        var weights = new TreeMap<BigDecimal, BigDecimal>();
        var summaries = new SummaryRows();
        var empty = new EmptyRows();
        Consumer<Row> add =
                row -> weights.merge(times.nanos(row), table.weight(row, count), BigDecimal::add);
        table.forEachRow(
                file,
                row -> {
                    if (!isChosen.test(row)) {
                        return;
                    }
                    if (times.isMissing(row)) {
                        empty.add(row);
                    } else if (!summaries.hold(row)) {
                        add.accept(row);
                    }
                });
        summaries.samplesAmongHeld(file::note).forEach(add);
        empty.report(file::note);
        if (BucketRows.isCumulative(table.names().get(count))) {
            subtractPredecessors(weights);
        }
        weights.values().removeIf(weight -> weight.signum() == 0);
        if (weights.isEmpty()) {
            throw new IllegalArgumentException(
                    "all counts are 0; export a period in which something was measured");
        }
        file.note(
                "each value of '%s' is weighted by '%s'".formatted(name, table.names().get(count)));
        ColumnNames.noteIgnored(table.names(), List.of(count, times.index()), file::note);
        return toSeries(weights);
    }

    private void subtractPredecessors(SortedMap<BigDecimal, BigDecimal> weights) {
        var before = BigDecimal.ZERO;
        for (var entry : weights.entrySet()) {
            var cumulative = entry.getValue();
            if (cumulative.compareTo(before) < 0) {
                throw new IllegalArgumentException(
                        "the column '%s' falls from %s to %s; if it is not cumulative, name it 'frequency'"
                                .formatted(table.names().get(count), before, cumulative));
            }
            entry.setValue(cumulative.subtract(before));
            before = cumulative;
        }
    }

    private static LatencySeries toSeries(SortedMap<BigDecimal, BigDecimal> weights) {
        var total = weights.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        boolean areCounts =
                total.compareTo(MAX_COUNT) <= 0
                        && weights.values().stream()
                                .allMatch(it -> it.stripTrailingZeros().scale() <= 0);
        var factor = areCounts ? BigDecimal.ONE : PARTS.divide(total, MathContext.DECIMAL64);
        var counts = new TreeMap<BigDecimal, Long>();
        weights.forEach((nanos, weight) ->
                counts.put(
                        nanos,
                        Math.max(
                                1,
                                weight.multiply(factor)
                                        .setScale(0, RoundingMode.HALF_UP)
                                        .longValue())));
        var series = LatencySeries.ofRequests("CSV of counts", counts, Optional.empty());
        return areCounts
                ? series
                : new LatencySeries(
                        "CSV of weights",
                        series.subject(),
                        series.distribution(),
                        0,
                        series.span());
    }
}
