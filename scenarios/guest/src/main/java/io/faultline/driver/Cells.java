package io.faultline.driver;

import io.faultline.jdk.TableRow.Cell;
import io.faultline.jdk.TableRow.ColumnType;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Turns the values of one row into typed cells. A JSON document also gets a cell for each value in
/// it, such as `body.credits`.
final class Cells {
    private static final int MAX_VALUE_LENGTH = 60;

    /// The further elements of an array share one cell, such as `cart.20-24`.
    private static final int MAX_ELEMENTS = 20;

    /// A hexadecimal id such as `12e4567` also parses as a number.
    private static final int MAX_SCALE = 40;

    /// Unix time has had ten digits since 2001.
    private static final BigDecimal MIN_UNIX_TIME = BigDecimal.valueOf(1_000_000_000);

    /// A larger one is in milliseconds or a smaller unit.
    private static final BigDecimal MAX_UNIX_TIME = MIN_UNIX_TIME.movePointRight(3);

    /// PostgreSQL writes an offset without its minutes if they are zero.
    private static final DateTimeFormatter TIME_OF_DAY =
            new DateTimeFormatterBuilder()
                    .append(DateTimeFormatter.ISO_LOCAL_TIME)
                    .optionalStart()
                    .appendOffset("+HH:mm", "Z")
                    .toFormatter(Locale.ROOT);

    private static final int DATE_LENGTH = "2026-01-31".length();
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[^\\p{L}\\p{N}]+|(?<=[a-z])(?=[A-Z])");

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

    private final SortedMap<String, Cell> byColumn = new TreeMap<>();

    SortedMap<String, Cell> byColumn() {
        return byColumn;
    }

    /// In lower case.
    static List<String> wordsOf(String name) {
        return Stream.of(WORD_BOUNDARY.split(name, -1))
                .map(it -> it.toLowerCase(Locale.ROOT))
                .toList();
    }

    void addNull(String column) {
        byColumn.put(column, new Cell(ColumnType.TEXT, Optional.empty()));
    }

    /// A failed insert uses up a number of its sequence, so the values of ids mean nothing.
    void addId(String column, String value) {
        put(column, ColumnType.ID, value);
    }

    void addText(String column, String value) {
        put(column, ColumnType.TEXT, value);
        if (value.startsWith("{") || value.startsWith("[")) {
            ResponseShape.tryParseJson(value).ifPresent(it -> addJson(column, "", it));
        }
    }

    /// @param value such as `2026-01-31 12:00:00+01`, `12:00:00`, or one that has no number, such
    ///   as `infinity`
    void addTime(String column, String value) {
        put(column, ColumnType.TIME, secondsOf(value).or(() -> secondsOfDay(value)).orElse(""));
    }

    private static Optional<String> secondsOfDay(String text) {
        try {
            long nanos = LocalTime.parse(text, TIME_OF_DAY).toNanoOfDay();
            return Optional.of(BigDecimal.valueOf(nanos).movePointLeft(9).toPlainString());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /// PostgreSQL writes `money` in the format of a locale, such as `-$1,200.50` or `(1.200,50 €)`.
    void addMoney(String column, String value) {
        var digits = new StringBuilder(value.contains("-") || value.contains("(") ? "-" : "");
        int separator = Math.max(value.lastIndexOf('.'), value.lastIndexOf(','));
        int decimals = 0;
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) >= '0' && value.charAt(i) <= '9') {
                digits.append(value.charAt(i));
                decimals += separator >= 0 && i > separator ? 1 : 0;
            }
        }
        // Three digits follow a separator of thousands.
        var amount = new BigDecimal(digits.toString()).movePointLeft(decimals == 3 ? 0 : decimals);
        put(column, ColumnType.NUMBER, amount.toPlainString());
    }

    /// @param name says whether the number is an id or a time
    void addNumber(String column, String name, String value) {
        var words = wordsOf(name);
        var number = numberOf(value);
        if (words.contains("id")) {
            addId(column, value);
        } else if (number.isEmpty()) {
            put(column, ColumnType.TEXT, value); // NaN
        } else if (number.get().compareTo(MIN_UNIX_TIME) >= 0
                && words.stream().anyMatch(TIME_WORDS::contains)) {
            var seconds = number.get();
            while (seconds.compareTo(MAX_UNIX_TIME) >= 0) {
                seconds = seconds.movePointLeft(3);
            }
            put(column, ColumnType.TIME, seconds.toPlainString());
        } else {
            put(column, ColumnType.NUMBER, value);
        }
    }

    /// Adds a string of Redis or JSON, whose form is all that tells its type.
    void addUntyped(String column, String name, String value) {
        if (numberOf(value).isPresent()) {
            addNumber(column, name, value);
        } else {
            secondsOf(value)
                    .ifPresentOrElse(
                            it -> put(column, ColumnType.TIME, it), () -> addText(column, value));
        }
    }

    /// @param name that of the innermost member
    private void addJson(String path, String name, Object value) {
        switch (value) {
            case null -> addNull(path);
            case Map<?, ?> members ->
                    members.forEach((key, it) -> addJson(path + "." + key, key.toString(), it));
            case List<?> elements -> {
                put(path + ".length", ColumnType.NUMBER, Integer.toString(elements.size()));
                var singular = wordsOf(name).contains("ids") ? "id" : name;
                for (int i = 0; i < Math.min(elements.size(), MAX_ELEMENTS); i++) {
                    addJson(path + "." + i, singular, elements.get(i));
                }
                if (elements.size() > MAX_ELEMENTS) {
                    var rest = elements.subList(MAX_ELEMENTS, elements.size());
                    var range = MAX_ELEMENTS + "-" + (elements.size() - 1);
                    put(path + "." + range, ColumnType.TEXT, rest.toString());
                }
            }
            default -> {
                // The lenient parser returns a text that is no JSON as it is.
                if (!byColumn.containsKey(path)) {
                    addUntyped(path, name, value.toString());
                }
            }
        }
    }

    private void put(String column, ColumnType type, String value) {
        var kept = shorten(value);
        boolean isCutNumber = type == ColumnType.NUMBER && !kept.equals(value);
        byColumn.put(column, new Cell(isCutNumber ? ColumnType.TEXT : type, Optional.of(kept)));
    }

    private static String shorten(String value) {
        return value.codePointCount(0, value.length()) <= MAX_VALUE_LENGTH
                ? value
                : value.substring(0, value.offsetByCodePoints(0, MAX_VALUE_LENGTH))
                        + "...#"
                        + Integer.toHexString(value.hashCode());
    }

    static Optional<BigDecimal> numberOf(String value) {
        if (value.isEmpty() || "+-.0123456789".indexOf(value.charAt(0)) < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BigDecimal(value)).filter(it -> it.scale() >= -MAX_SCALE);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// The Unix time of a date or a time in the form of ISO 8601 or SQL.
    private static Optional<String> secondsOf(String text) {
        if (text.length() < DATE_LENGTH || text.charAt("2026".length()) != '-') {
            return Optional.empty();
        }
        try {
            var time = instantOf(text);
            return Optional.of(
                    BigDecimal.valueOf(time.getEpochSecond())
                            .add(BigDecimal.valueOf(time.getNano()).movePointLeft(9))
                            .toPlainString());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Instant instantOf(String text) {
        if (text.length() == DATE_LENGTH) {
            return LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
        }
        var iso = text.replace(' ', 'T');
        boolean hasOffset =
                iso.endsWith("Z") || iso.contains("+") || iso.lastIndexOf('-') > DATE_LENGTH;
        // This formatter also accepts an offset of only hours, as PostgreSQL writes it.
        return hasOffset
                ? OffsetDateTime.parse(iso, DateTimeFormatter.ISO_OFFSET_DATE_TIME).toInstant()
                : LocalDateTime.parse(iso).toInstant(ZoneOffset.UTC);
    }
}
