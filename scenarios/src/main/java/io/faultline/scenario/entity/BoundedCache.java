package io.faultline.scenario.entity;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/// A thread-safe cache of the most recently used values that depend on the user's classes. Each
/// context class loader has its own values, since one name may mean other classes in another.
public final class BoundedCache<K, V> {
    private static final int CAPACITY = 64;

    private static final Set<BoundedCache<?, ?>> INSTANCES =
            Collections.newSetFromMap(new WeakHashMap<>());

    private final SequencedMap<Scoped<K>, V> values = new LinkedHashMap<>(CAPACITY, 1, true);

    private record Scoped<K>(ClassLoader loader, K key) {
        Scoped(K key) {
            this(Thread.currentThread().getContextClassLoader(), key);
        }
    }

    public BoundedCache() {
        synchronized (INSTANCES) {
            INSTANCES.add(this);
        }
    }

    public synchronized V get(K key, Supplier<V> compute) {
        var known = values.get(new Scoped<>(key));
        return known == null ? put(key, compute.get()) : known;
    }

    public synchronized V put(K key, V value) {
        values.put(new Scoped<>(key), value);
        if (values.size() > CAPACITY) {
            values.pollFirstEntry();
        }
        return value;
    }

    /// Removes the values of a context class loader from all caches, so that its classes can be
    /// unloaded.
    public static void release(ClassLoader loader) {
        List<BoundedCache<?, ?>> caches;
        synchronized (INSTANCES) {
            caches = List.copyOf(INSTANCES);
        }
        caches.forEach(it -> it.removeValuesOf(loader));
    }

    private synchronized void removeValuesOf(ClassLoader loader) {
        values.keySet().removeIf(it -> loader.equals(it.loader));
    }
}
