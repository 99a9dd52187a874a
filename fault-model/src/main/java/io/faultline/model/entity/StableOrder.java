package io.faultline.model.entity;

import java.io.Serial;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// Gives the user's collections the same order in every JVM. The JDK shuffles `Set.of` and `Map.of`
/// at each start, and hashes an enum constant by its identity. Only code that [StableOrderRewriter]
/// has changed calls this type, which is not part of the supported API.
public final class StableOrder {
    /// The field in which a constant caches its hash code; null unless `java.lang` is open.
    private static final VarHandle ENUM_HASH = enumHash();

    private StableOrder() {}

    private static VarHandle enumHash() {
        try {
            return MethodHandles.privateLookupIn(Enum.class, MethodHandles.lookup())
                    .findVarHandle(Enum.class, "hash", int.class);
        } catch (ReflectiveOperationException _) {
            return null;
        }
    }

    /// Whether this JVM lets [#hashByName] work.
    public static boolean canHashEnums() {
        return ENUM_HASH != null;
    }

    /// Must be called before anything else sees the constant.
    public static void hashByName(Enum<?> constant) {
        if (canHashEnums()) {
            int hash = constant.name().hashCode();
            ENUM_HASH.set(constant, hash == 0 ? 1 : hash); // 0 means that there is none yet.
        }
    }

    /// @param set is immutable
    public static <T> Set<T> of(Set<T> set) {
        return set.size() < 2 ? set : Collections.unmodifiableSet(new Ordered<>(set, it -> it));
    }

    /// @param map is immutable
    public static <K, V> Map<K, V> of(Map<K, V> map) {
        return map.size() < 2 ? map : Collections.unmodifiableMap(new OrderedMap<>(map));
    }

    /// @param collector makes an immutable set or map
    public static Collector<?, ?, ?> of(Collector<?, ?, ?> collector) {
        return Collectors.collectingAndThen(
                collector, it -> it instanceof Set<?> set ? of(set) : of((Map<?, ?>) it));
    }

    /// It is sorted only when it is iterated, since most such sets are only asked for members.
    private static final class Ordered<T> extends AbstractSet<T> implements Serializable {
        @Serial private static final long serialVersionUID = 1;

        private final Set<T> items;
        private final transient Function<T, ?> key;
        private transient volatile Collection<T> sorted;

        Ordered(Set<T> items, Function<T, ?> key) {
            this.items = items;
            this.key = key;
        }

        @Override
        public Iterator<T> iterator() {
            if (sorted == null) {
                sorted = ValueHash.inStableOrder(items, key);
            }
            return sorted.iterator();
        }

        @Override
        public boolean contains(Object item) {
            return items.contains(item);
        }

        @Override
        public int size() {
            return items.size();
        }

        @Serial
        private Object writeReplace() {
            return new LinkedHashSet<>(this);
        }
    }

    private static final class OrderedMap<K, V> extends AbstractMap<K, V> implements Serializable {
        @Serial private static final long serialVersionUID = 1;

        private final Map<K, V> map;
        private final Set<Entry<K, V>> entries;

        OrderedMap(Map<K, V> map) {
            this.map = map;
            entries = new Ordered<>(map.entrySet(), Entry::getKey);
        }

        @Override
        public Set<Entry<K, V>> entrySet() {
            return entries;
        }

        @Override
        public V get(Object key) {
            return map.get(key);
        }

        @Override
        public boolean containsKey(Object key) {
            return map.containsKey(key);
        }
    }
}
