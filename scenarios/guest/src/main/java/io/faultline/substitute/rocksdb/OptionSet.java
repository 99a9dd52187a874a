package io.faultline.substitute.rocksdb;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Holds the values of one `Options`, `ReadOptions` or similar object in the RocksDB substitute,
/// falling back to [OptionDefaults]. Names are normalised by [#normalisedKey].
final class OptionSet {

    /// Nothing may be set in it.
    static final OptionSet DEFAULTS = new OptionSet();

    private final Map<String, Object> values = new ConcurrentHashMap<>();

    /// The same key for `setLevelZeroStopWritesTrigger` without `set`, its getter, and
    /// `level0_stop_writes_trigger`.
    static String normalisedKey(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("levelzero", "level0");
    }

    /// @param value null to restore the default
    OptionSet set(String name, Object value) {
        values.compute(normalisedKey(name), (_, _) -> value);
        return this;
    }

    /// @return null if it is not set and has no default
    Object get(String name) {
        var key = normalisedKey(name);
        return values.getOrDefault(key, OptionDefaults.defaultValue(key));
    }

    boolean isEnabled(String name) {
        return (Boolean) get(name);
    }

    long longValue(String name) {
        return ((Number) get(name)).longValue();
    }

    /// The object behind an option that is a pointer; null if it is not set.
    <T> T referencedObject(String name, Class<T> type) {
        return type.cast(NativeHandles.get(longValue(name)));
    }

    /// Takes over some of the values of another set.
    OptionSet putMatching(OptionSet other, Predicate<String> keys) {
        other.values.forEach((key, value) -> {
            if (keys.test(key)) {
                values.put(key, value);
            }
        });
        return this;
    }

    OptionSet copy() {
        return new OptionSet().putMatching(this, _ -> true);
    }

    KeyOrder keyOrder() {
        return get("comparator") instanceof KeyOrder order ? order : KeyOrder.BYTEWISE;
    }

    /// @return null if there is no merge operator
    MergeFunction mergeFunction() {
        return (MergeFunction) get("mergeOperator");
    }
}
