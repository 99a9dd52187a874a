package io.faultline.substitute.postgres;

import org.h2.engine.CastDataProvider;
import org.h2.util.JSR310Utils;
import org.h2.value.Value;
import org.h2.value.ValueArray;
import org.h2.value.ValueBigint;
import org.h2.value.ValueBoolean;
import org.h2.value.ValueDouble;
import org.h2.value.ValueInteger;
import org.h2.value.ValueNull;
import org.h2.value.ValueNumeric;
import org.h2.value.ValueReal;
import org.h2.value.ValueSmallint;
import org.h2.value.ValueUuid;
import org.h2.value.ValueVarbinary;
import org.h2.value.ValueVarchar;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Arrays;

/// Converts between H2 values and the binary format of PostgreSQL's wire protocol, which pgjdbc
/// uses for numbers, and for most types once it has executed a statement five times.
final class BinaryFormat {

    private static final LocalDateTime POSTGRES_EPOCH = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final BigInteger NUMERIC_BASE = BigInteger.valueOf(10_000);
    private static final int NUMERIC_NEGATIVE_SIGN = 0x4000;

    private BinaryFormat() {}

    static byte[] write(Value value, PgType type, CastDataProvider session) {
        var out = new MessageBody();
        if (value instanceof ValueArray array) {
            var elements = array.getList();
            out.writeInt32(elements.length == 0 ? 0 : 1)
                    .writeInt32(Arrays.asList(elements).contains(ValueNull.INSTANCE) ? 1 : 0)
                    .writeInt32(type.oid());
            if (elements.length > 0) {
                out.writeInt32(elements.length).writeInt32(1);
            }
            for (var element : elements) {
                out.lengthPrefixed(
                        element == ValueNull.INSTANCE ? null : write(element, type, session));
            }
            return out.toBytes();
        }
        switch (type) {
            case BOOL -> out.writeInt8(value.getBoolean() ? 1 : 0);
            case INT2 -> out.writeInt16(value.getShort());
            case INT4 -> out.writeInt32(value.getInt());
            case INT8 -> out.writeInt64(value.getLong());
            case FLOAT4 -> out.writeInt32(Float.floatToIntBits(value.getFloat()));
            case FLOAT8 -> out.writeInt64(Double.doubleToLongBits(value.getDouble()));
            case BYTEA, UUID -> out.writeBytes(value.getBytes());
            case NUMERIC -> writeNumeric(value.getBigDecimal(), out);
            case DATE ->
                    out.writeInt32(
                            (int)
                                    ChronoUnit.DAYS.between(
                                            POSTGRES_EPOCH.toLocalDate(),
                                            JSR310Utils.valueToLocalDate(value, session)));
            case TIME ->
                    out.writeInt64(
                            JSR310Utils.valueToLocalTime(value, session).toNanoOfDay() / 1000);
            case TIMESTAMP ->
                    out.writeInt64(
                            ChronoUnit.MICROS.between(
                                    POSTGRES_EPOCH,
                                    JSR310Utils.valueToLocalDateTime(value, session)));
            case TIMESTAMPTZ ->
                    out.writeInt64(
                            ChronoUnit.MICROS.between(
                                    POSTGRES_EPOCH.toInstant(ZoneOffset.UTC),
                                    JSR310Utils.valueToInstant(value, session)));
            case TEXT, VARCHAR, BPCHAR, JSON ->
                    out.writeBytes(value.getString().getBytes(StandardCharsets.UTF_8));
            case JSONB, INTERVAL ->
                    throw SqlError.unsupported("binary results of type " + type.pgName());
        }
        return out.toBytes();
    }

    /// Digits are in base 10,000, and the weight is the exponent of the first.
    private static void writeNumeric(BigDecimal number, MessageBody out) {
        int scale = Math.max(0, number.scale());
        int fractionDigits = Math.ceilDiv(scale, 4);
        var digits = new ArrayDeque<Integer>();
        for (var rest = number.abs().setScale(4 * fractionDigits).unscaledValue();
                rest.signum() > 0;
                rest = rest.divide(NUMERIC_BASE)) {
            digits.addFirst(rest.mod(NUMERIC_BASE).intValue());
        }
        int weight = digits.isEmpty() ? 0 : digits.size() - fractionDigits - 1;
        while (!digits.isEmpty() && digits.getLast() == 0) {
            digits.removeLast();
        }
        out.writeInt16(digits.size())
                .writeInt16(weight)
                .writeInt16(number.signum() < 0 ? NUMERIC_NEGATIVE_SIGN : 0)
                .writeInt16(scale);
        digits.forEach(out::writeInt16);
    }

    static Value read(byte[] bytes, PgType type, CastDataProvider session) {
        var in = ByteBuffer.wrap(bytes);
        return switch (type) {
            case BOOL -> ValueBoolean.get(in.get() != 0);
            case INT2 -> ValueSmallint.get(in.getShort());
            case INT4 -> ValueInteger.get(in.getInt());
            case INT8 -> ValueBigint.get(in.getLong());
            case FLOAT4 -> ValueReal.get(in.getFloat());
            case FLOAT8 -> ValueDouble.get(in.getDouble());
            case BYTEA -> ValueVarbinary.getNoCopy(bytes);
            case UUID -> ValueUuid.get(bytes);
            case NUMERIC -> ValueNumeric.getAnyScale(readNumeric(in));
            case DATE ->
                    JSR310Utils.localDateToValue(
                            POSTGRES_EPOCH.toLocalDate().plusDays(in.getInt()));
            case TIME -> JSR310Utils.localTimeToValue(LocalTime.ofNanoOfDay(in.getLong() * 1000));
            case TIMESTAMP -> JSR310Utils.localDateTimeToValue(POSTGRES_EPOCH.plus(readMicros(in)));
            case TIMESTAMPTZ ->
                    JSR310Utils.instantToValue(
                            POSTGRES_EPOCH.toInstant(ZoneOffset.UTC).plus(readMicros(in)));
            case TEXT, VARCHAR, BPCHAR, JSON ->
                    ValueVarchar.get(new String(bytes, StandardCharsets.UTF_8), session);
            case JSONB, INTERVAL ->
                    throw SqlError.unsupported("binary parameters of type " + type.pgName());
        };
    }

    static Value readArray(byte[] bytes, PgType type, CastDataProvider session) {
        var in = ByteBuffer.wrap(bytes);
        int dimensions = in.getInt();
        if (dimensions > 1) {
            throw SqlError.unsupported("multidimensional arrays");
        }
        var elements = new Value[dimensions == 0 ? 0 : in.getInt(12)];
        in.position(12 + 8 * dimensions);
        for (int i = 0; i < elements.length; i++) {
            var field = MessageBody.readField(in);
            elements[i] = field == null ? ValueNull.INSTANCE : read(field, type, session);
        }
        return ValueArray.get(elements, session);
    }

    private static Duration readMicros(ByteBuffer in) {
        return Duration.of(in.getLong(), ChronoUnit.MICROS);
    }

    private static BigDecimal readNumeric(ByteBuffer in) {
        int digits = in.getShort();
        int weight = in.getShort();
        int sign = in.getShort();
        int scale = in.getShort();
        if (sign != 0 && sign != NUMERIC_NEGATIVE_SIGN) {
            throw SqlError.unsupported("numeric values that are not finite");
        }
        var unscaled = BigInteger.ZERO;
        for (int i = 0; i < digits; i++) {
            unscaled = unscaled.multiply(NUMERIC_BASE).add(BigInteger.valueOf(in.getShort()));
        }
        return new BigDecimal(sign == 0 ? unscaled : unscaled.negate(), 4 * (digits - weight - 1))
                .setScale(scale, RoundingMode.DOWN);
    }
}
