package io.faultline.substitute.rocksdb;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Implements the native methods of `Options`, `ReadOptions` and similar classes, for the RocksDB
/// substitute. An option is accepted if it is implemented or affects only performance; setting any
/// other option is reported as unsupported.
final class OptionCalls {

    /// Options that change results and are implemented only for their default value.
    private static final Set<String> DEFAULT_ONLY_OPTIONS =
            parseOptionKeys(
                    """
                    allowBlockingFlush allowGlobalSeqNo avoidFlushDuringRecovery bestEffortsRecovery
                    ignoreRangeDeletions ingestBehind inplaceUpdateSupport iterStartTs
                    maxSkippableInternalKeys readTier snapshotConsistency tailing timestamp
                    valueSizeSoftLimit\
                    """);

    /// Methods without a getter that affect only performance or the information log.
    private static final Set<String> TUNING_METHODS =
            parseOptionKeys(
                    """
                    optimizeForPointLookup setBottommostCompressionOptions setCompactionOptionsFIFO
                    setCompactionOptionsUniversal setCompactionThreadLimiter setCompressionOptions
                    setIncreaseParallelism setLogger setRateLimiter setRowCache
                    setSstFileManager setSstPartitionerFactory setTableFactory
                    setTablePropertiesCollectorFactory setWriteBufferManager\
                    """);

    /// The compaction styles that never drop data: level and universal.
    private static final List<Long> SUPPORTED_COMPACTION_STYLES = List.of(0L, 1L);

    private static final String MEMTABLE_FACTORY_OPTION = "memTableFactoryName";

    /// The factory of each kind of memtable.
    private static final Map<String, String> MEMTABLE_FACTORIES =
            Map.of(
                    "SkipListMemTableConfig", "SkipListFactory",
                    "HashSkipListMemTableConfig", "HashSkipListRepFactory",
                    "HashLinkedListMemTableConfig", "HashLinkedListRepFactory",
                    "VectorMemTableConfig", "VectorRepFactory");

    private OptionCalls() {}

    private static Set<String> parseOptionKeys(String names) {
        return Set.of(OptionSet.normalisedKey(names).split("\\s+"));
    }

    static Object execute(NativeCall call) {
        var method = call.methodName();
        if (method.startsWith("new") || method.startsWith("copy")) {
            return NativeHandles.add(createOptions(call));
        }
        if (method.endsWith("FromProps")) {
            return NativeHandles.add(parse(call.first(String.class)));
        }
        var options = call.selfObject(OptionSet.class);
        if (TUNING_METHODS.contains(OptionSet.normalisedKey(method))) {
            return null;
        }
        return switch (method) {
            case "tableFactoryName" -> "BlockBasedTable";
            case MEMTABLE_FACTORY_OPTION ->
                    Objects.requireNonNullElse(
                            options.get(MEMTABLE_FACTORY_OPTION), "SkipListFactory");
            case "setMemTableFactory" ->
                    options.set(
                            MEMTABLE_FACTORY_OPTION,
                            MEMTABLE_FACTORIES.get(TuningCalls.creatorClassName(call, 1)));
            case "oldDefaults" -> applyOldDefaults(call, options);
            case "statistics" ->
                    options.get(method) instanceof TickerCounts it ? NativeHandles.add(it) : 0;
            case "setStatistics" -> options.set("statistics", call.handle(1, TickerCounts.class));
            case "setMergeOperator" ->
                    options.set("mergeOperator", call.handle(1, MergeFunction.class));
            case "setMergeOperatorName" ->
                    options.set("mergeOperator", MergeFunction.named(call.first(String.class)));
            case "setComparatorHandle" -> options.set("comparator", comparatorArgument(call));
            case "useFixedLengthPrefixExtractor", "useCappedPrefixExtractor" ->
                    options.set("prefixLength", call.longArgument(1));
            case "optimizeLevelStyleCompaction", "optimizeUniversalStyleCompaction" ->
                    options.set("writeBufferSize", call.longArgument(1) / 4)
                            .set("compactionStyle", method.contains("Level") ? 0 : 1);
            case "optimizeForSmallDb" -> options.set("writeBufferSize", 2 << 20);
            case "prepareForBulkLoad" -> options.set("disableAutoCompactions", true);
            case "dbPathsLen", "cfPathsLen" -> 0;
            case "setEnv" -> {
                if (call.longArgument(1) != TuningCalls.defaultEnvHandle()) {
                    throw call.unsupported();
                }
                yield null;
            }
            default -> getOrSetOption(call, options);
        };
    }

    /// Applies the former defaults that affect flushing or recovery.
    private static OptionSet applyOldDefaults(NativeCall call, OptionSet options) {
        if (call.longArgument(1) < 4 || call.longArgument(1) == 4 && call.longArgument(2) < 7) {
            options.set("writeBufferSize", 4 << 20);
        }
        boolean hasDatabaseOptions = call.declaringClass().getSimpleName().equals("Options");
        return hasDatabaseOptions ? options.set("walRecoveryMode", 0) : options;
    }

    private static OptionSet createOptions(NativeCall call) {
        var options = new OptionSet();
        var sources = call.objectsOfType(OptionSet.class);
        if (sources.size() == 2) {
            options.putMatching(sources.getFirst(), OptionDefaults::isDatabaseOption)
                    .putMatching(sources.getLast(), key -> !OptionDefaults.isDatabaseOption(key));
        } else if (sources.size() == 1) {
            options.putMatching(sources.getFirst(), _ -> true);
        }
        var flags = call.argumentsOfType(Boolean.class);
        var names =
                call.methodName().equals("newReadOptions")
                        ? List.of("verifyChecksums", "fillCache")
                        : List.of(
                                "moveFiles",
                                "snapshotConsistency",
                                "allowGlobalSeqNo",
                                "allowBlockingFlush");
        for (int i = 0; i < flags.size(); i++) {
            set(options, names.get(i), flags.get(i));
        }
        return options;
    }

    /// Reads `name=value;…`, as far as the values are numbers or booleans.
    private static OptionSet parse(String text) {
        var options = new OptionSet();
        for (var setting : text.split(";")) {
            var parts = setting.split("=", 2);
            var value = OptionDefaults.parseValue(parts[parts.length - 1].strip());
            if (parts.length < 2 || value instanceof String) {
                throw StatusException.unsupported("this option", setting);
            }
            set(options, parts[0].strip(), value);
        }
        return options;
    }

    private static KeyOrder comparatorArgument(NativeCall call) {
        if (call.arguments().get(1) instanceof Integer builtIn) {
            return builtIn == 1 ? KeyOrder.REVERSE : KeyOrder.BYTEWISE;
        }
        return call.handle(1, KeyOrder.class);
    }

    private static Object getOrSetOption(NativeCall call, OptionSet options) {
        if (call.methodName().startsWith("set") && call.arguments().size() == 2) {
            set(options, call.methodName().substring(3), call.arguments().get(1));
            return null;
        }
        var value = options.get(call.methodName());
        if (value == null || call.arguments().size() != 1) {
            throw call.unsupported();
        }
        return value;
    }

    private static void set(OptionSet options, String name, Object value) {
        var key = OptionSet.normalisedKey(name);
        var standard = OptionDefaults.defaultValue(key);
        var plain = value instanceof Number number ? (Object) number.longValue() : value;
        if (standard == null) {
            throw StatusException.unsupported("this option", name);
        }
        if (DEFAULT_ONLY_OPTIONS.contains(key) && !standard.equals(plain)
                || key.equals("compactionstyle") && !SUPPORTED_COMPACTION_STYLES.contains(plain)
                || standard instanceof Boolean != value instanceof Boolean) {
            throw StatusException.unsupported("this option", name + "=" + value);
        }
        options.set(key, value);
    }
}
