package io.faultline.substitute.rocksdb;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Stubs the native methods of RocksDB classes that only hold settings, such as caches, filters and
/// rate limiters. Getters return the value that was set, and nothing else happens: each setting
/// affects only speed or memory use, or a feature that is rejected on use, such as transactions.
final class TuningCalls {

    /// `PlainTableConfig` is not among them, because its tables cannot be iterated backwards.
    private static final Set<String> STUBBED_CLASSES =
            Set.of(
                    """
                    BackupEngineOptions BlockBasedTableConfig BloomFilter Cache ClockCache
                    CompactRangeOptions CompactionOptions CompactionOptionsFIFO
                    CompactionOptionsUniversal ComparatorOptions CompressionOptions
                    ConcurrentTaskLimiterImpl ConfigOptions Env EnvOptions
                    HashLinkedListMemTableConfig HashSkipListMemTableConfig HyperClockCache
                    ImportColumnFamilyOptions LRUCache Logger OptimisticTransactionOptions
                    PersistentCache RateLimiter RestoreOptions SkipListMemTableConfig SstFileManager
                    SstPartitionerFixedPrefixFactory StdErrLogger TablePropertiesCollectorFactory
                    TransactionDBOptions TransactionOptions VectorMemTableConfig WriteBufferManager
                    """
                            .split("\\s+"));

    /// The initial values that are not zero or false, by class.
    private static final Map<String, String> DEFAULTS_BY_CLASS =
            Map.of(
                    "BackupEngineOptions",
                    "backupLogFiles=true shareFilesWithChecksum=true shareTableFiles=true sync=true"
                            + " maxBackgroundOperations=1 callbackTriggerIntervalSize=4194304",
                    "CompactRangeOptions",
                    "targetLevel=-1 bottommostLevelCompaction=1",
                    "CompactionOptions",
                    "outputFileSizeLimit=-1 compression=127",
                    "CompactionOptionsFIFO",
                    "maxTableFilesSize=1073741824",
                    "CompactionOptionsUniversal",
                    "compressionSizePercent=-1 maxMergeWidth=-1 maxSizeAmplificationPercent=200"
                            + " minMergeWidth=2 sizeRatio=1 stopStyle=1",
                    "ComparatorOptions",
                    "useDirectBuffer=true maxReusedBufferSize=64 reusedSynchronisationType=1",
                    "CompressionOptions",
                    "level=32767 windowBits=-14",
                    "EnvOptions",
                    "allowFallocate=true fallocateWithKeepSize=true setFdCloexec=true"
                            + " compactionReadaheadSize=2097152 randomAccessMaxBufferSize=1048576"
                            + " writableFileMaxBufferSize=1048576",
                    "TransactionDBOptions",
                    "defaultLockTimeout=1000 maxNumLocks=-1 numStripes=16"
                            + " transactionLockTimeout=1000",
                    "TransactionOptions",
                    "deadlockDetectDepth=50 expiration=-1 lockTimeout=-1");

    /// The getters that return the arguments of a constructor, in their order; `_` skips one.
    private static final Map<String, String> CONSTRUCTOR_ARGUMENT_GETTERS =
            Map.of(
                    "BackupEngineOptions", "backupDir",
                    "ConcurrentTaskLimiterImpl", "name",
                    "RateLimiter", "bytesPerSecond",
                    "SstFileManager", "_ _ deleteRateBytesPerSecond maxTrashDBRatio");

    private static final long DEFAULT_ENV_HANDLE =
            NativeHandles.add(new Settings("Env", new HashMap<>()));

    private record Settings(String owner, Map<String, Object> values) {}

    private TuningCalls() {}

    static long defaultEnvHandle() {
        return DEFAULT_ENV_HANDLE;
    }

    /// The simple name of the class that created the object behind an argument.
    static String creatorClassName(NativeCall call, int index) {
        return call.handle(index, Settings.class).owner();
    }

    static Object execute(NativeCall call) {
        var name = OptionSet.normalisedKey(call.methodName());
        if (!STUBBED_CLASSES.contains(call.declaringClass().getSimpleName())
                || name.equals("setmaxallowedspaceusage") && call.longArgument(1) != 0) {
            throw call.unsupported();
        }
        if (name.equals("getdefaultenvinternal")) {
            return DEFAULT_ENV_HANDLE;
        }
        if (name.startsWith("new") || name.startsWith("createnew")) {
            return NativeHandles.add(createSettings(call));
        }
        var values = call.selfObject(Settings.class).values();
        synchronized (values) {
            if (name.startsWith("set") && call.arguments().size() > 1) {
                values.put(name.substring(3), call.arguments().get(1));
                return null;
            }
            var value = values.get(name.replaceFirst("^(get|is)", ""));
            return value == null ? call.zeroResult() : value;
        }
    }

    private static Settings createSettings(NativeCall call) {
        var owner = call.declaringClass().getSimpleName();
        var values = new HashMap<String, Object>();
        if (DEFAULTS_BY_CLASS.containsKey(owner)) {
            values.putAll(OptionDefaults.parseSettings(DEFAULTS_BY_CLASS.get(owner)));
        }
        if (CONSTRUCTOR_ARGUMENT_GETTERS.containsKey(owner)) {
            var getters = CONSTRUCTOR_ARGUMENT_GETTERS.get(owner).split(" ");
            for (int i = 0; i < getters.length; i++) {
                values.put(OptionSet.normalisedKey(getters[i]), call.arguments().get(i));
            }
        }
        return new Settings(owner, values);
    }
}
