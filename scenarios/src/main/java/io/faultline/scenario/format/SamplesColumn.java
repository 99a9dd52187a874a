package io.faultline.scenario.format;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Selects the latency column of a CSV file of measurements, from column names, units and values.
/// It rejects timestamp columns, and asks the user to name the column if the choice is ambiguous.
///
/// @param names the column names; empty if the file has no header
/// @param rows the first data rows
/// @param columns the number of columns
/// @param unit the unit that the scenario specifies
record SamplesColumn(
        List<String> names, List<List<String>> rows, int columns, Optional<TimeUnit> unit) {

    private static final Pattern MOMENT =
            Pattern.compile(
                    "\\b(time ?stamp|ts|epoch|date|date ?time|unix ?time|start ?time|end"
                            + " ?time)\\b");

    private static final Pattern LATENCY =
            Pattern.compile(
                    "latency|latencies|rtt|round"
                            + " ?trip|delay|duration|elapsed|response|took|lag|ping");

    /// A Unix timestamp from 2001 to 2039, in seconds, milliseconds, microseconds or nanoseconds.
    private static final Pattern SINCE_1970 =
            Pattern.compile("(1\\d|2[01])\\d{8}(\\d{3}){0,3}([.,]\\d+)?");

    /// The position of a column; -1 if there is none. Letter case and blanks matter only if columns
    /// differ in nothing else.
    static int position(List<String> names, String wanted) {
        int exact = names.indexOf(wanted);
        return exact >= 0
                ? exact
                : names.stream().map(SamplesColumn::words).toList().indexOf(words(wanted));
    }

    /// Returns the index of the latency column.
    ///
    /// @param wanted the column name that the scenario specifies
    /// @throws IllegalArgumentException if the column is missing, ambiguous or holds timestamps
    int find(Optional<String> wanted) {
        if (wanted.isPresent()) {
            int at = position(names, wanted.get());
            if (at < 0) {
                throw new IllegalArgumentException(
                        "has no column '%s'%s"
                                .formatted(wanted.get(), Names.known(wanted.get(), names)));
            }
            return withLatencies(at);
        }
        if (columns == 1) {
            if (isCalledMoment(0)) {
                throw noLatencies(0);
            }
            return withLatencies(0);
        }
        var timed = all(i -> TimeUnit.in(name(i)).isPresent());
        var found =
                timed.isEmpty()
                        ? lone(all(i -> !plain(i) && has(i))).or(() -> lone(all(this::has)))
                        : lone(timed.stream().filter(i -> !isMoment(i)).toList())
                                .filter(this::hasNoRival);
        return found.orElseThrow(() ->
                new IllegalArgumentException(
                        "has %s columns; choose one, as in empirical(FILE,ms,column=%s)"
                                .formatted(columns, suggested())));
    }

    private static Optional<Integer> lone(List<Integer> positions) {
        return positions.size() == 1 ? Optional.of(positions.getFirst()) : Optional.empty();
    }

    private List<Integer> all(IntPredicate which) {
        return IntStream.range(0, columns).filter(which).boxed().toList();
    }

    private String name(int column) {
        return column < names.size() ? names.get(column) : "";
    }

    private static String words(String name) {
        return name.replaceAll("([a-z])([A-Z])", "$1 $2")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]+", " ")
                .strip();
    }

    private List<String> values(int column) {
        return rows.stream()
                .filter(row -> column < row.size())
                .map(row -> row.get(column))
                .filter(text -> !Tables.isMissing(text))
                .toList();
    }

    /// Whether a column has times at all.
    private boolean has(int column) {
        return values(column).stream().anyMatch(text -> TimeParser.number(text).isPresent());
    }

    /// Whether a column has numbers without a unit.
    private boolean plain(int column) {
        return values(column).stream().anyMatch(DecimalSeparator.NUMBER.asMatchPredicate());
    }

    private int withLatencies(int column) {
        if (countsFrom1970(column)) {
            throw noLatencies(column);
        }
        return column;
    }

    private IllegalArgumentException noLatencies(int column) {
        return new IllegalArgumentException(
                "%s contains timestamps, such as '%s', not latencies; choose"
                                .formatted(
                                        name(column).isEmpty()
                                                ? "its only column"
                                                : "the column '" + name(column) + "'",
                                        values(column).getFirst())
                        + " another one, as in empirical(FILE,ms,column=NAME)");
    }

    private boolean isMoment(int column) {
        return isCalledMoment(column) || countsFrom1970(column);
    }

    private boolean isCalledMoment(int column) {
        var words = words(name(column));
        return MOMENT.matcher(words).find() && !LATENCY.matcher(words).find();
    }

    /// Whether all values are Unix timestamps. Ten digits of nanoseconds are a latency instead.
    private boolean countsFrom1970(int column) {
        boolean isFine =
                unit.or(() -> TimeUnit.in(name(column))).filter(TimeUnit.NS::equals).isPresent();
        var values = values(column);
        return !values.isEmpty()
                && values.stream()
                        .allMatch(text ->
                                SINCE_1970.matcher(text).matches()
                                        && !(isFine && text.matches("\\d{10}([.,]\\d+)?")));
    }

    /// Whether a column with a unit is the clear choice: it is named like a latency, or no other
    /// column is.
    private boolean hasNoRival(int column) {
        return LATENCY.matcher(words(name(column))).find()
                || all(i -> i != column && has(i) && LATENCY.matcher(words(name(i))).find())
                        .isEmpty();
    }

    /// The column to suggest in an error: one that is named like a latency, or else the last.
    private String suggested() {
        var possible =
                all(i -> !name(i).isEmpty() && has(i) && !isMoment(i)).stream()
                        .map(this::name)
                        .toList();
        return possible.stream()
                .filter(name -> LATENCY.matcher(words(name)).find())
                .findFirst()
                .orElse(
                        !possible.isEmpty()
                                ? possible.getLast()
                                : names.isEmpty() ? "NAME" : names.getLast());
    }
}
