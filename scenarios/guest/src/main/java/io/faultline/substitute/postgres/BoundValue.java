package io.faultline.substitute.postgres;

import org.h2.engine.CastDataProvider;
import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueNull;
import org.h2.value.ValueNumeric;
import org.h2.value.ValueVarchar;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// A parameter value of a prepared statement in the PostgreSQL substitute, decoded from the wire
/// format into an H2 value.
///
/// @param type its type in H2's dialect; empty if the client left the type to the server
record BoundValue(Value value, String type) {

    private static final Pattern DATE_AND_OFFSET =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d [+-][\\d:]+");

    /// @param bytes null for SQL's null
    static BoundValue decode(byte[] bytes, int oid, boolean isBinary, CastDataProvider session) {
        var type = PgType.fromOid(oid).orElse(PgType.TEXT);
        boolean isArray = oid == type.arrayOid();
        Value value;
        if (bytes == null) {
            value = ValueNull.INSTANCE;
        } else if (isBinary) {
            if (oid != type.oid() && !isArray) {
                throw SqlError.unsupported("binary parameters with type OID " + oid);
            }
            value =
                    isArray
                            ? BinaryFormat.readArray(bytes, type, session)
                            : BinaryFormat.read(bytes, type, session);
        } else {
            var text = new String(bytes, StandardCharsets.UTF_8);
            value =
                    isArray
                            ? TextFormat.readArray(text, type, session)
                            : TextFormat.read(text, type, session);
        }
        if (isArray) {
            return new BoundValue(value, type.h2Name() + " ARRAY");
        }
        if (value instanceof ValueNumeric number) {
            return new BoundValue(value, "NUMERIC(1000, " + number.getBigDecimal().scale() + ")");
        }
        return new BoundValue(value, type == PgType.TEXT ? "" : type.h2Name());
    }

    /// Adapts an untyped value to the type that the statement expects.
    Value coerceTo(TypeInfo expected) {
        if (type.isEmpty() && value instanceof ValueVarchar) {
            return switch (expected.getValueType()) {
                case Value.DATE, Value.TIME, Value.TIMESTAMP ->
                        ValueVarchar.get(TextFormat.withoutZone(value.getString()));
                case Value.ARRAY ->
                        TextFormat.readArray(value.getString(), PgType.of(expected), null);
                // A date with an offset, as pgjdbc sends it.
                default ->
                        DATE_AND_OFFSET.matcher(value.getString()).matches()
                                ? ValueVarchar.get(TextFormat.withoutZone(value.getString()))
                                : value;
            };
        }
        return value;
    }
}
