package io.faultline.substitute.rocksdb;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The native methods of objects that affect only speed or memory use, such as caches and filters.
/// They remember what is set, and measure nothing.
final class TuningCalls {

    private static final Set<String> CLASSES =
            Set.of(
                    "BlockBasedTableConfig",
                    "BloomFilter",
                    "Cache",
                    "ClockCache",
                    "CompactRangeOptions",
                    "CompactionOptionsFIFO",
                    "CompactionOptionsUniversal",
                    "ComparatorOptions",
                    "CompressionOptions",
                    "ConcurrentTaskLimiterImpl",
                    "ConfigOptions",
                    "Env",
                    "EnvOptions",
                    "HyperClockCache",
                    "LRUCache",
                    "Logger",
                    "RateLimiter",
                    "SkipListMemTableConfig",
                    "SstFileManager",
                    "SstPartitionerFixedPrefixFactory",
                    "StdErrLogger",
                    "TablePropertiesCollectorFactory",
                    "WriteBufferManager");

    private static final long DEFAULT_ENV = NativeHandles.add(new Settings(new HashMap<>()));

    private record Settings(Map<String, Object> values) {}

    private TuningCalls() {}

    static long defaultEnv() {
        return DEFAULT_ENV;
    }

    static Object execute(NativeCall call) {
        var name = call.method().toLowerCase(Locale.ROOT);
        if (!CLASSES.contains(call.owner().getSimpleName())
                || name.equals("setmaxallowedspaceusage") && call.number(1) != 0) {
            throw call.unsupported();
        }
        if (name.equals("getdefaultenvinternal")) {
            return DEFAULT_ENV;
        }
        if (name.startsWith("new") || name.startsWith("createnew")) {
            return NativeHandles.add(new Settings(new HashMap<>()));
        }
        var values = call.self(Settings.class).values();
        synchronized (values) {
            if (name.startsWith("set")) {
                values.put(name.substring(3), call.arguments().get(1));
                return null;
            }
            var value = values.get(name.startsWith("get") ? name.substring(3) : name);
            return value == null ? call.zero() : value;
        }
    }
}
