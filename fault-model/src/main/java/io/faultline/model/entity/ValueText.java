package io.faultline.model.entity;

import io.faultline.model.cluster.NodeClock;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// Prints a value for the trace and the report, in bounded space. It calls no `toString` of a
/// user's class, whose default differs from run to run.
final class ValueText {
    private static final int MAX_DEPTH = 6;
    private static final int MAX_LENGTH = 1_000;
    private static final int MAX_UNABRIDGED_LENGTH = 1_000_000;

    /// A long collection shows its first and its last items; in a log, the last matter most.
    private static final int FIRST_ITEMS = 2;

    private static final int LAST_ITEMS = 10;
    private static final Instant START = Instant.ofEpochSecond(0, NodeClock.START_EPOCH_NANOS);

    private final StringBuilder text = new StringBuilder();
    private final int maxLength;
    private final int lastItems;
    private int depth;

    private ValueText(int depth, int maxLength, int lastItems) {
        this.depth = depth;
        this.maxLength = maxLength;
        this.lastItems = lastItems;
    }

    static String of(Object value) {
        if (value instanceof Integer || value instanceof NodeEntity) {
            return value.toString();
        }
        return new ValueText(0, MAX_LENGTH, LAST_ITEMS).print(value);
    }

    /// With every item of its collections, for comparison. Only cyclic or huge values are cut.
    static String unabridged(Object value) {
        return new ValueText(0, MAX_UNABRIDGED_LENGTH, MAX_UNABRIDGED_LENGTH).print(value);
    }

    /// Only the scalars that a value contains directly.
    static String shallow(Object value) {
        return new ValueText(MAX_DEPTH - 1, MAX_LENGTH, LAST_ITEMS).print(value);
    }

    private String print(Object value) {
        append(value);
        return text.length() <= maxLength
                ? text.toString()
                : text.substring(0, text.offsetByCodePoints(maxLength + 1, -1)) + "…";
    }

    private void append(Object value) {
        switch (value) {
            case null -> text.append("null");
            case CharSequence string ->
                    text.append('"')
                            .append(string, 0, Math.min(string.length(), maxLength))
                            .append('"');
            case Enum<?> constant -> text.append(constant.name());
            case Duration time -> appendTime(time);
            case Instant time -> {
                text.append('@');
                appendTime(Duration.between(START, time));
            }
            case NodeEntity _,
                    NodeTimer _,
                    BitSet _,
                    AtomicInteger _,
                    AtomicLong _,
                    AtomicBoolean _ ->
                    text.append(value);
            case Object _ when ValueType.of(value).shape() == ValueType.Shape.SCALAR ->
                    text.append(value);
            case Object _ when depth >= MAX_DEPTH || text.length() > maxLength -> text.append('…');
            default -> {
                depth++;
                appendComposite(value);
                depth--;
            }
        }
    }

    private void appendTime(Duration time) {
        text.append(
                        BigDecimal.valueOf(time.getSeconds())
                                .add(BigDecimal.valueOf(time.getNano() / 1_000, 6))
                                .stripTrailingZeros()
                                .toPlainString())
                .append('s');
    }

    private void appendComposite(Object value) {
        var type = value.getClass();
        switch (value) {
            case Optional<?> optional ->
                    optional.ifPresentOrElse(this::append, () -> text.append("empty"));
            case Map<?, ?> map -> appendItems('{', ValueHash.inStableOrder(map).toArray(), '}');
            case Map.Entry<?, ?> entry -> {
                append(entry.getKey());
                text.append('=');
                append(entry.getValue());
            }
            case Set<?> set ->
                    appendItems(
                            '[', ValueHash.inStableOrder(set, Function.identity()).toArray(), ']');
            case Collection<?> items -> appendItems('[', items.toArray(), ']');
            case Object _ when type.isArray() -> appendItems('[', value, ']');
            case Object _ when type.isHidden() -> text.append("lambda");
            case Object _ when UserFields.isOfJdk(type) || UserFields.isOfSimulator(type) ->
                    text.append(type.getSimpleName());
            default -> appendFields(value);
        }
    }

    private void appendFields(Object value) {
        text.append(value.getClass().getSimpleName()).append('[');
        var separator = "";
        for (var field : UserFields.of(value.getClass())) {
            text.append(separator).append(field.getName()).append('=');
            append(UserFields.read(field, value));
            separator = ", ";
        }
        text.append(']');
    }

    private void appendItems(char open, Object array, char close) {
        int length = Array.getLength(array);
        int omitted = Math.max(0, length - FIRST_ITEMS - lastItems);
        text.append(open);
        for (int i = 0; i < length - omitted; i++) {
            text.append(i == 0 ? "" : ", ");
            if (i == FIRST_ITEMS && omitted > 0) {
                text.append("… ").append(omitted).append(" more …, ");
            }
            append(Array.get(array, i < FIRST_ITEMS ? i : i + omitted));
        }
        text.append(close);
    }
}
