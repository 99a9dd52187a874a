package io.faultline.kernel;

import java.util.ArrayList;
import java.util.List;

/// A value attached to an entry of a [Trace]. It is not an observation: it has no index, reaches no
/// listener and is not part of the fingerprint. This type is not part of the supported API.
public record Annotation<T>(Trace.Entry entry, T value) {

    /// The annotations of a trace whose values are of a type, in the order of their entries.
    public static <T> List<Annotation<T>> in(Trace trace, Class<T> type) {
        return trace.annotations.entrySet().stream()
                .flatMap(it ->
                        it.getValue().stream()
                                .filter(type::isInstance)
                                .map(value ->
                                        new Annotation<>(trace.get(it.getKey()), type.cast(value))))
                .toList();
    }

    /// Attaches the value to the entry with the same index, in place of any value of the same
    /// class.
    public void attachTo(Trace trace) {
        var values = trace.annotations.computeIfAbsent(entry.index(), _ -> new ArrayList<>(1));
        values.removeIf(value.getClass()::isInstance);
        values.add(value);
    }
}
