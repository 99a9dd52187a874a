package io.faultline.model.effect;

import io.faultline.model.Kind;

import java.util.stream.Stream;

/// How the effects on one table, or the calls of one kind, differ from those without faults.
///
/// @param detail for example `charges got 2 inserts instead of 1 insert`
public record Difference(Type type, String target, String detail) {

    public enum Type {
        /// An effect did not happen, or rows have disappeared.
        MISSING,
        REPEATED,
        /// A row has other values, or a failed request has left only a part of its effects.
        HALF_DONE,
        /// The request has no such effect without faults.
        EXTRA;

        public String label() {
            return Kind.name(this);
        }
    }

    /// The name by which a scenario tolerates it, such as `missing audit`.
    public String label() {
        return type.label() + " " + target;
    }

    boolean isShortfall() {
        return type == Type.MISSING || type == Type.HALF_DONE;
    }

    /// Whether a name has the form of a [#label].
    public static boolean isLabel(String name) {
        return Stream.of(Type.values()).anyMatch(it -> name.strip().startsWith(it.label() + " "));
    }
}
