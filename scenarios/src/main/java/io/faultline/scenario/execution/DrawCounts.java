package io.faultline.scenario.execution;

import java.io.Serial;
import java.io.Serializable;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The number of values that a finished run has taken from each random stream. They are counted
/// only on demand, because every link has a stream.
public final class DrawCounts implements Serializable {
    @Serial private static final long serialVersionUID = 1;

    private final transient Supplier<SortedMap<String, Long>> counter;
    private SortedMap<String, Long> byName;

    DrawCounts(Supplier<SortedMap<String, Long>> counter) {
        this.counter = counter;
    }

    synchronized SortedMap<String, Long> byName() {
        if (byName == null) {
            byName = Collections.unmodifiableSortedMap(new TreeMap<>(counter.get()));
        }
        return byName;
    }

    @Serial
    private Object writeReplace() {
        byName();
        return this;
    }
}
