package io.faultline.substitute.postgres;

import org.h2.engine.CastDataProvider;
import org.h2.util.JSR310Utils;
import org.h2.util.json.JSONArray;
import org.h2.util.json.JSONObject;
import org.h2.util.json.JSONStringSource;
import org.h2.util.json.JSONValue;
import org.h2.util.json.JSONValueTarget;
import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueArray;
import org.h2.value.ValueNull;
import org.h2.value.ValueNumeric;
import org.h2.value.ValueVarbinary;
import org.h2.value.ValueVarchar;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.TreeMap;

/// Converts between H2 values and the text format of PostgreSQL's wire protocol, including arrays,
/// intervals and `jsonb`.
final class TextFormat {

    private TextFormat() {}

    static String write(Value value, PgType type, CastDataProvider session) {
        if (value instanceof ValueArray array) {
            var text = new StringJoiner(",", "{", "}");
            for (var element : array.getList()) {
                text.add(
                        element == ValueNull.INSTANCE
                                ? "NULL"
                                : formatArrayElement(write(element, type, session)));
            }
            return text.toString();
        }
        return switch (type) {
            case BOOL -> value.getBoolean() ? "t" : "f";
            case BYTEA -> "\\x" + HexFormat.of().formatHex(value.getBytesNoCopy());
            case NUMERIC -> value.getBigDecimal().toPlainString();
            case FLOAT4, FLOAT8 ->
                    Double.isFinite(value.getDouble())
                            ? new BigDecimal(value.getString()).stripTrailingZeros().toPlainString()
                            : value.getString();
            case TIMESTAMPTZ ->
                    value.convertTo(TypeInfo.TYPE_TIMESTAMP, session)
                            .convertTo(TypeInfo.TYPE_TIMESTAMP_TZ, session)
                            .getString();
            case INTERVAL -> formatInterval(JSR310Utils.valueToDuration(value));
            case JSONB -> formatJsonb(value.getString());
            default -> value.getString();
        };
    }

    private static String formatArrayElement(String text) {
        boolean isPlain =
                !text.isEmpty()
                        && !text.equalsIgnoreCase("null")
                        && text.chars().noneMatch(c -> c <= ' ' || "{},\"\\".indexOf(c) >= 0);
        return isPlain ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static String formatInterval(Duration duration) {
        var sign = duration.isNegative() ? "-" : "";
        long days = duration.abs().toDays();
        long nanos = duration.abs().minusDays(days).toNanos();
        var text = new StringJoiner(" ");
        if (days > 0) {
            text.add(sign + days + (days == 1 && sign.isEmpty() ? " day" : " days"));
        }
        if (days == 0 || nanos > 0) {
            text.add(sign + JSR310Utils.localTimeToValue(LocalTime.ofNanoOfDay(nanos)).getString());
        }
        return text.toString();
    }

    private static String formatJsonb(String text) {
        try {
            return formatJsonb(JSONStringSource.parse(text, new JSONValueTarget()));
        } catch (IllegalArgumentException | IllegalStateException _) {
            throw SqlError.unsupported("validating jsonb on input");
        }
    }

    /// Keys are ordered by length, and the last of equal keys wins.
    private static String formatJsonb(JSONValue value) {
        if (value instanceof JSONObject object) {
            var members =
                    new TreeMap<String, JSONValue>(
                            Comparator.comparing(String::length).thenComparing(key -> key));
            for (var member : object.getMembers()) {
                members.put(member.getKey(), member.getValue());
            }
            var text = new StringJoiner(", ", "{", "}");
            members.forEach((key, member) -> {
                var name = ValueVarchar.get(key).convertTo(TypeInfo.TYPE_JSON).getString();
                text.add(name + ": " + formatJsonb(member));
            });
            return text.toString();
        }
        if (value instanceof JSONArray array) {
            var text = new StringJoiner(", ", "[", "]");
            for (var element : array.getArray()) {
                text.add(formatJsonb(element));
            }
            return text.toString();
        }
        return value.toString();
    }

    static Value read(String text, PgType type, CastDataProvider session) {
        return switch (type) {
            case BYTEA ->
                    ValueVarbinary.getNoCopy(
                            text.startsWith("\\x")
                                    ? HexFormat.of().parseHex(text.substring(2))
                                    : text.getBytes(StandardCharsets.UTF_8));
            case NUMERIC -> ValueNumeric.getAnyScale(new BigDecimal(text));
            case DATE, TIME, TIMESTAMP -> ValueVarchar.get(withoutZone(text));
            case INTERVAL -> JSR310Utils.durationToValue(parseInterval(text));
            default -> ValueVarchar.get(text, session);
        };
    }

    /// Reads a one-dimensional array.
    static Value readArray(String text, PgType type, CastDataProvider session) {
        if (!text.startsWith("{") || !text.endsWith("}") || text.startsWith("{{")) {
            throw SqlError.unsupported("the array " + text);
        }
        var elements = new ArrayList<Value>();
        var element = new StringBuilder();
        boolean isInQuotes = false;
        boolean wasQuoted = false;
        int at = 1;
        while (text.length() > 2 && at < text.length()) {
            char c = text.charAt(at++);
            if (c == '\\') {
                element.append(text.charAt(at++));
            } else if (c == '"') {
                isInQuotes = !isInQuotes;
                wasQuoted = true;
            } else if (!isInQuotes && (c == ',' || c == '}')) {
                var content = wasQuoted ? element.toString() : element.toString().strip();
                elements.add(
                        !wasQuoted && content.equalsIgnoreCase("null")
                                ? ValueNull.INSTANCE
                                : read(content, type, session));
                element.setLength(0);
                wasQuoted = false;
            } else if (isInQuotes || c != ' ' || !wasQuoted && !element.isEmpty()) {
                element.append(c);
            }
        }
        return ValueArray.get(elements.toArray(Value[]::new), session);
    }

    /// pgjdbc appends the client's offset to dates and times. PostgreSQL ignores it for a type
    /// without a time zone, whereas H2 would convert the value.
    static String withoutZone(String text) {
        int sign = Math.max(text.lastIndexOf('+'), text.lastIndexOf('-'));
        boolean isOffset =
                sign > 0 && (text.lastIndexOf(':', sign) > 0 || text.charAt(sign - 1) == ' ');
        return isOffset ? text.substring(0, sign).strip() : text;
    }

    /// Reads an interval such as `1 day 30 minutes` or `00:00:05`. Months have no fixed length.
    static Duration parseInterval(String text) {
        var spaced = new StringBuilder();
        char last = ' ';
        for (char c : text.toLowerCase(Locale.ROOT).toCharArray()) {
            spaced.append(Character.isDigit(last) && Character.isLetter(c) ? " " : "").append(c);
            last = c;
        }
        var words = spaced.toString().strip().split("\\s+");
        var seconds = BigDecimal.ZERO;
        int at = 0;
        try {
            while (at < words.length) {
                var amount = words[at++];
                if (amount.contains(":")) {
                    seconds =
                            seconds.add(
                                    BigDecimal.valueOf(LocalTime.parse(amount).toNanoOfDay(), 9));
                } else if (new BigDecimal(amount).signum() == 0) {
                    at++;
                } else {
                    var unit = at < words.length ? words[at++] : "s";
                    seconds = seconds.add(new BigDecimal(amount).multiply(secondsPerUnit(unit)));
                }
            }
        } catch (NumberFormatException | DateTimeException _) {
            throw SqlError.unsupported("the interval '" + text + "'");
        }
        return Duration.ofNanos(seconds.movePointRight(9).longValue());
    }

    private static BigDecimal secondsPerUnit(String unit) {
        return new BigDecimal(
                switch (unit) {
                    case "us", "microsecond", "microseconds" -> "0.000001";
                    case "ms", "millisecond", "milliseconds" -> "0.001";
                    case "s", "sec", "secs", "second", "seconds" -> "1";
                    case "m", "min", "mins", "minute", "minutes" -> "60";
                    case "h", "hr", "hrs", "hour", "hours" -> "3600";
                    case "d", "day", "days" -> "86400";
                    case "w", "week", "weeks" -> "604800";
                    default -> throw SqlError.unsupported("intervals in " + unit);
                });
    }
}
