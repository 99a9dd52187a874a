import org.rocksdb.BackupEngineOptions;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompactionOptionsFIFO;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.ComparatorOptions;
import org.rocksdb.CompressionOptions;
import org.rocksdb.ConcurrentTaskLimiterImpl;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.HashLinkedListMemTableConfig;
import org.rocksdb.HashSkipListMemTableConfig;
import org.rocksdb.ImportColumnFamilyOptions;
import org.rocksdb.OptimisticTransactionOptions;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RestoreOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.SkipListMemTableConfig;
import org.rocksdb.SstFileManager;
import org.rocksdb.TransactionDBOptions;
import org.rocksdb.TransactionOptions;
import org.rocksdb.VectorMemTableConfig;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Creates every kind of object that only holds settings, and calls its setters and getters.
class Tuning {

    /// Getters that measure something.
    private static final Set<String> SKIPPED = Set.of("getSingleBurstBytes");

    /// Options that change results, and one that the native library of version 11 lacks.
    private static final Set<String> REFUSED =
            Set.of(
                    "setAvoidFlushDuringRecovery",
                    "setBestEffortsRecovery",
                    "setInplaceUpdateSupport",
                    "setMaxAllowedSpaceUsage",
                    "setFailIfOptionsFileError");

    public static void main(String... arguments) throws Exception {
        RocksDB.loadLibrary();
        var env = Env.getDefault();
        for (var object :
                List.of(
                        new BackupEngineOptions("."),
                        new CompactRangeOptions(),
                        new CompactionOptions(),
                        new CompactionOptionsFIFO(),
                        new CompactionOptionsUniversal(),
                        new ComparatorOptions(),
                        new CompressionOptions(),
                        new ConcurrentTaskLimiterImpl("limiter", 2),
                        new EnvOptions(),
                        new FlushOptions(),
                        new ImportColumnFamilyOptions(),
                        new OptimisticTransactionOptions(),
                        new RateLimiter(1_000_000),
                        new RestoreOptions(true),
                        new SstFileManager(env),
                        new TransactionDBOptions(),
                        new TransactionOptions())) {
            get(object);
            set(object);
            get(object);
        }
        for (var getter : methods(new Options()).toList()) {
            if (getter.getName()
                    .matches("maxCompactionTrigger.*|minTombstones.*|readTriggered.*")) {
                System.out.println("> " + getter.getName() + "=" + getter.invoke(new Options()));
            }
        }
        for (var options : List.of(new Options(), new DBOptions(), new ColumnFamilyOptions())) {
            set(options);
        }
        for (var memtable :
                List.of(
                        new SkipListMemTableConfig(),
                        new HashSkipListMemTableConfig(),
                        new HashLinkedListMemTableConfig(),
                        new VectorMemTableConfig())) {
            var options = new Options().setMemTableConfig(memtable);
            System.out.println("> " + options.memTableFactoryName());
            options.setCreateIfMissing(true).setAllowConcurrentMemtableWrite(false);
            try (var database = RocksDB.open(options, options.memTableFactoryName())) {
                database.put(new byte[] {1}, new byte[] {2});
                System.out.println("> " + database.get(new byte[] {1})[0]);
            }
        }
        for (int minor : List.of(6, 7)) {
            var old = new Options().oldDefaults(4, minor);
            System.out.println("> " + old.writeBufferSize() + " " + old.walRecoveryMode());
        }
        System.out.println("> done");
    }

    private static Stream<Method> methods(Object object) {
        return Stream.of(object.getClass().getDeclaredMethods())
                .filter(it -> Modifier.isPublic(it.getModifiers()) && !it.isBridge())
                .filter(it -> !Modifier.isStatic(it.getModifiers()))
                .sorted(Comparator.comparing(Method::toString));
    }

    private static void get(Object object) throws Exception {
        for (var getter : methods(object).filter(it -> it.getParameterCount() == 0).toList()) {
            var type = getter.getReturnType();
            if ((type.isPrimitive() && type != void.class || type.isEnum() || type == String.class)
                    && !SKIPPED.contains(getter.getName())) {
                var name = object.getClass().getSimpleName() + "." + getter.getName();
                System.out.println("> " + name + "=" + getter.invoke(object));
            }
        }
    }

    private static void set(Object object) throws Exception {
        for (var setter : methods(object).filter(it -> it.getParameterCount() == 1).toList()) {
            var value = sample(setter.getParameterTypes()[0]);
            if (setter.getName().startsWith("set")
                    && value != null
                    && !REFUSED.contains(setter.getName())) {
                setter.invoke(object, value);
            }
        }
    }

    private static Object sample(Class<?> type) {
        return switch (type.getName()) {
            case "boolean" -> true;
            case "int", "long" -> 7;
            case "double" -> 0.5;
            default -> type.isEnum() ? type.getEnumConstants()[1] : null;
        };
    }
}
