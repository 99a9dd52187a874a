package io.faultline.driver;

import io.faultline.jdk.TableRow;
import io.faultline.jdk.TableRow.Cell;
import io.faultline.jdk.TableRow.ColumnType;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A copy of one table. Its rows are divided into buckets by their hashes, and only the buckets
/// whose checksums have changed are fetched again.
final class TableCopy {
    /// The server hashes all rows for each read.
    static final int MAX_ROWS = 100_000;

    private static final int BUCKETS = 256;
    private static final int MAX_VALUE_LENGTH = 60;

    private static final Pattern WORD_BOUNDARY = Pattern.compile("_|(?<=[a-z])(?=[A-Z])");

    /// The words in the names of numeric columns that hold times, as in `updated_unix`.
    private static final Set<String> TIME_WORDS =
            Set.of(
                    "at",
                    "date",
                    "epoch",
                    "time",
                    "timestamp",
                    "ts",
                    "unix",
                    "created",
                    "updated",
                    "modified");

    private final String label;
    private final String source;
    private final String rowHash;
    private final boolean isTooLarge;
    private final List<String> keyColumns = new ArrayList<>();
    private final SortedMap<String, List<TableRow>> buckets = new TreeMap<>();
    private SortedMap<String, String> bucketChecksums = new TreeMap<>();
    private String checksum = "0";

    TableCopy(Connection connection, boolean isMariaDb, String schema, String table, String label)
            throws SQLException {
        this.label = label;
        var mark = connection.getMetaData().getIdentifierQuoteString();
        source = quote(schema, mark) + "." + quote(table, mark) + " faultline_row";
        rowHash =
                isMariaDb
                        ? query(connection, "show columns from " + quote(table, mark)).stream()
                                .map(it -> "ifnull(md5(" + quote(it.getFirst(), mark) + "), '-')")
                                .collect(
                                        Collectors.joining(
                                                ", ",
                                                "cast(conv(left(md5(concat(",
                                                ")), 15), 16, 10) as signed)"))
                        : "('x' || left(md5(faultline_row::text), 15))::bit(60)::bigint";
        isTooLarge =
                !query(connection, "select 1 from " + source + " limit 1 offset " + MAX_ROWS)
                        .isEmpty();
        try (var keys =
                connection.getMetaData().getPrimaryKeys(connection.getCatalog(), schema, table)) {
            while (keys.next()) {
                keyColumns.add(keys.getString("COLUMN_NAME"));
            }
        }
    }

    private static String quote(String identifier, String mark) {
        return mark + identifier.replace(mark, mark + mark) + mark;
    }

    /// The first and the last column of each row.
    static List<List<String>> query(Connection connection, String query) throws SQLException {
        var rows = new ArrayList<List<String>>();
        try (var statement = connection.createStatement();
                var result = statement.executeQuery(query)) {
            while (result.next()) {
                rows.add(
                        Arrays.asList(
                                result.getString(1),
                                result.getString(result.getMetaData().getColumnCount())));
            }
        }
        return rows;
    }

    boolean isTooLarge() {
        return isTooLarge;
    }

    Stream<TableRow> rows() {
        return buckets.values().stream().flatMap(List::stream);
    }

    String checksumQuery(String firstColumn) {
        return "select %s, coalesce(sum(%s), 0) from %s".formatted(firstColumn, rowHash, source);
    }

    /// Changes nothing if a query fails.
    void refresh(
            Connection connection,
            String currentChecksum,
            Consumer<TableRow> removed,
            Consumer<TableRow> added)
            throws SQLException {
        if (checksum.equals(currentChecksum)) {
            return;
        }
        var bucket = "mod(%s, %s)".formatted(rowHash, BUCKETS);
        var current = new TreeMap<String, String>();
        query(connection, checksumQuery(bucket) + " group by 1")
                .forEach(it -> current.put(it.getFirst(), it.getLast()));
        var fetched = new TreeMap<String, List<TableRow>>();
        Stream.concat(current.keySet().stream(), bucketChecksums.keySet().stream())
                .filter(it -> !Objects.equals(current.get(it), bucketChecksums.get(it)))
                .forEach(it -> fetched.put(it, new ArrayList<>()));
        var wanted = fetched.keySet().stream().map(it -> ", " + it).collect(Collectors.joining());
        try (var statement = connection.createStatement();
                var result =
                        statement.executeQuery(
                                "select %s, faultline_row.* from %s where %1$s in (null%s)"
                                        .formatted(bucket, source, wanted))) {
            while (result.next()) {
                fetched.get(result.getString(1)).add(readRow(result));
            }
        }
        fetched.forEach((number, rows) -> {
            buckets.getOrDefault(number, List.of()).forEach(removed);
            rows.forEach(added);
        });
        buckets.putAll(fetched);
        bucketChecksums = current;
        checksum = currentChecksum;
    }

    private TableRow readRow(ResultSet row) throws SQLException {
        var columns = row.getMetaData();
        var cells = new TreeMap<String, Cell>();
        var key = new ArrayList<String>();
        for (int i = 2; i <= columns.getColumnCount(); i++) {
            var value =
                    switch (columns.getColumnType(i)) {
                        case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
                                Optional.ofNullable(row.getBytes(i)).map(HexFormat.of()::formatHex);
                        default -> Optional.ofNullable(row.getString(i));
                    };
            var kept = value.map(TableCopy::shorten);
            cells.put(
                    columns.getColumnLabel(i), new Cell(typeOf(columns, i, kept.orElse("")), kept));
            if (keyColumns.contains(columns.getColumnLabel(i))) {
                key.add(value.orElse(""));
            }
        }
        return new TableRow(label, key, cells);
    }

    private static String shorten(String value) {
        return value.codePointCount(0, value.length()) <= MAX_VALUE_LENGTH
                ? value
                : value.substring(0, value.offsetByCodePoints(0, MAX_VALUE_LENGTH))
                        + "...#"
                        + Integer.toHexString(value.hashCode());
    }

    private ColumnType typeOf(ResultSetMetaData columns, int index, String value)
            throws SQLException {
        return switch (columns.getColumnType(index)) {
            case Types.DATE,
                    Types.TIME,
                    Types.TIMESTAMP,
                    Types.TIME_WITH_TIMEZONE,
                    Types.TIMESTAMP_WITH_TIMEZONE ->
                    ColumnType.TIME;
            case Types.TINYINT,
                    Types.SMALLINT,
                    Types.INTEGER,
                    Types.BIGINT,
                    Types.NUMERIC,
                    Types.DECIMAL,
                    Types.REAL,
                    Types.FLOAT,
                    Types.DOUBLE ->
                    typeOfNumber(columns.getColumnLabel(index), value);
            default -> ColumnType.TEXT;
        };
    }

    /// A failed insert uses up a number of its sequence, so the values of ids mean nothing.
    private ColumnType typeOfNumber(String column, String value) {
        var words =
                Stream.of(WORD_BOUNDARY.split(column, -1))
                        .map(it -> it.toLowerCase(Locale.ROOT))
                        .toList();
        if (keyColumns.contains(column) || words.contains("id")) {
            return ColumnType.ID;
        }
        try {
            // Unix time has had ten digits since 2001.
            return new BigDecimal(value).doubleValue() >= 1e9
                            && words.stream().anyMatch(TIME_WORDS::contains)
                    ? ColumnType.TIME
                    : ColumnType.NUMBER;
        } catch (NumberFormatException _) {
            return ColumnType.TEXT; // NULL, NaN or a formatted amount of money
        }
    }
}
