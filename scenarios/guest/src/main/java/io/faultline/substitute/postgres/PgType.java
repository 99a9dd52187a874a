package io.faultline.substitute.postgres;

import org.h2.value.TypeInfo;
import org.h2.value.Value;

import java.util.Locale;
import java.util.Optional;

/// PostgreSQL's data types, with their object identifiers and their counterparts in H2.
///
/// H2 stores `text`, `json` and `jsonb` as `VARCHAR`. Each has its own maximum length, by which
/// results are recognised.
enum PgType {
    BOOL(16, 1000, "BOOLEAN"),
    BYTEA(17, 1001, "VARBINARY"),
    INT8(20, 1016, "BIGINT"),
    INT2(21, 1005, "SMALLINT"),
    INT4(23, 1007, "INTEGER"),
    TEXT(25, 1009, "VARCHAR(999999999)"),
    JSON(114, 199, "VARCHAR(999999998)"),
    JSONB(3802, 3807, "VARCHAR(999999997)"),
    FLOAT4(700, 1021, "REAL"),
    FLOAT8(701, 1022, "DOUBLE PRECISION"),
    BPCHAR(1042, 1014, "VARCHAR"),
    VARCHAR(1043, 1015, "VARCHAR"),
    DATE(1082, 1182, "DATE"),
    TIME(1083, 1183, "TIME(6)"),
    TIMESTAMP(1114, 1115, "TIMESTAMP(6)"),
    TIMESTAMPTZ(1184, 1185, "TIMESTAMP(6) WITH TIME ZONE"),
    INTERVAL(1186, 1187, "INTERVAL SECOND(18, 6)"),
    NUMERIC(1700, 1231, "DECFLOAT"),
    UUID(2950, 2951, "UUID");

    private static final long TEXT_MARKER_LENGTH = 999_999_999;

    private final int oid;
    private final int arrayOid;
    private final String h2Name;

    PgType(int oid, int arrayOid, String h2Name) {
        this.oid = oid;
        this.arrayOid = arrayOid;
        this.h2Name = h2Name;
    }

    int oid() {
        return oid;
    }

    int arrayOid() {
        return arrayOid;
    }

    String h2Name() {
        return h2Name;
    }

    String pgName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The type with this identifier, or the element type of the array that has it.
    static Optional<PgType> fromOid(int oid) {
        for (var type : values()) {
            if (type.oid == oid || type.arrayOid == oid) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    static int oidOf(TypeInfo type) {
        return type.getValueType() == Value.ARRAY ? of(type).arrayOid : of(type).oid;
    }

    /// The type modifier: a length, or a precision and scale; -1 if there is none.
    static int typeModifierOf(TypeInfo type) {
        long precision = type.getDeclaredPrecision();
        return switch (type.getValueType()) {
            case Value.CHAR, Value.VARCHAR ->
                    precision > 0 && of(type) != TEXT && precision < TEXT_MARKER_LENGTH - 2
                            ? (int) precision + 4
                            : -1;
            case Value.NUMERIC ->
                    precision > 0 && precision < 1000
                            ? ((int) precision << 16 | type.getScale()) + 4
                            : -1;
            default -> -1;
        };
    }

    /// For an array, its element type.
    static PgType of(TypeInfo type) {
        return switch (type.getValueType()) {
            case Value.ARRAY -> of((TypeInfo) type.getExtTypeInfo());
            case Value.BOOLEAN -> BOOL;
            case Value.BINARY, Value.VARBINARY -> BYTEA;
            case Value.BIGINT -> INT8;
            case Value.TINYINT, Value.SMALLINT -> INT2;
            case Value.INTEGER -> INT4;
            case Value.REAL -> FLOAT4;
            case Value.DOUBLE -> FLOAT8;
            case Value.CHAR -> BPCHAR;
            case Value.VARCHAR -> stringTypeOfLength(type.getPrecision());
            case Value.DATE -> DATE;
            case Value.TIME -> TIME;
            case Value.TIMESTAMP -> TIMESTAMP;
            case Value.TIMESTAMP_TZ -> TIMESTAMPTZ;
            case Value.NUMERIC, Value.DECFLOAT -> NUMERIC;
            case Value.UUID -> UUID;
            case Value.JSON -> JSON;
            case Value.NULL, Value.UNKNOWN, Value.ENUM, Value.CLOB -> TEXT;
            default -> {
                if (type.getValueType() < Value.INTERVAL_DAY
                        || type.getValueType() > Value.INTERVAL_MINUTE_TO_SECOND) {
                    throw SqlError.unsupported("results of type " + type.getDeclaredTypeName());
                }
                yield INTERVAL;
            }
        };
    }

    private static PgType stringTypeOfLength(long length) {
        if (length == TEXT_MARKER_LENGTH - 1) {
            return JSON;
        }
        return length == TEXT_MARKER_LENGTH - 2
                ? JSONB
                : length == TEXT_MARKER_LENGTH ? TEXT : VARCHAR;
    }
}
