package io.faultline.scenario.entity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Values that depend on the user's classes.
class BoundedCacheTest {

    private final BoundedCache<String, String> cache = new BoundedCache<>();

    private String get(ClassLoader loader, String computed) {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return cache.get("key", () -> computed);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void eachLoaderHasItsOwnValuesUntilItIsReleased() {
        var old = new ClassLoader() {};
        var current = new ClassLoader() {};
        get(old, "old");
        assertThat(get(current, "current")).isEqualTo("current");

        BoundedCache.release(old);

        assertThat(get(old, "again")).isEqualTo("again");
        assertThat(get(current, "again")).isEqualTo("current");
    }
}
