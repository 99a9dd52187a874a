package io.faultline.substitute.rocksdb;

import java.util.HashMap;
import java.util.Map;

/// The default values of the options that the RocksDB substitute knows, as rocksdbjni 9.7 reports
/// them, or 11.8 for newer options.
final class OptionDefaults {

    private static final Map<String, Object> DATABASE_DEFAULTS =
            parseSettings(
                    """
                    accessHintOnCompactionStart=1 adviseRandomOnOpen=true allow2pc=false
                    allowConcurrentMemtableWrite=true allowFAllocate=true allowIngestBehind=false
                    allowMmapReads=false allowMmapWrites=false atomicFlush=false
                    avoidFlushDuringRecovery=false avoidFlushDuringShutdown=false
                    avoidUnnecessaryBlockingIO=false bestEffortsRecovery=false
                    bgerrorResumeRetryInterval=1000000 bytesPerSync=0
                    compactionReadaheadSize=2097152 createIfMissing=false
                    createMissingColumnFamilies=false dailyOffpeakTimeUTC= dbLogDir=
                    dbWriteBufferSize=0 delayedWriteRate=0
                    deleteObsoleteFilesPeriodMicros=21600000000 dumpMallocStats=false
                    enablePipelinedWrite=false enableThreadTracking=false
                    enableWriteThreadAdaptiveYield=true errorIfExists=false
                    failIfOptionsFileError=true infoLogLevel=1 isFdCloseOnExec=true
                    keepLogFileNum=1000 logFileTimeToRoll=0 logReadaheadSize=0
                    manifestPreallocationSize=4194304 manualWalFlush=false
                    maxBackgroundCompactions=-1 maxBackgroundFlushes=-1 maxBackgroundJobs=2
                    maxBgerrorResumeCount=2147483647 maxCompactionTriggerWakeupSeconds=43200
                    maxFileOpeningThreads=16 maxLogFileSize=0
                    maxManifestFileSize=1073741824 maxOpenFiles=-1 maxSubcompactions=1
                    maxTotalWalSize=0 maxWriteBatchGroupSizeBytes=1048576 openFilesAsync=false
                    paranoidChecks=true persistStatsToDisk=false randomAccessMaxBufferSize=1048576
                    recycleLogFileNum=0 skipCheckingSstFileSizesOnDbOpen=false
                    skipStatsUpdateOnDbOpen=false statistics=0 statsDumpPeriodSec=600
                    statsHistoryBufferSize=1048576 statsPersistPeriodSec=600
                    strictBytesPerSync=false tableCacheNumshardbits=6 twoWriteQueues=false
                    unorderedWrite=false useAdaptiveMutex=false
                    useDirectIoForFlushAndCompaction=false useDirectReads=false useFsync=false
                    walBytesPerSync=0 walDir= walRecoveryMode=2 walSizeLimitMB=0 walTtlSeconds=0
                    writableFileMaxBufferSize=1048576 writeDbidToManifest=true
                    writeThreadMaxYieldUsec=100 writeThreadSlowYieldUsec=3
                    """);

    private static final Map<String, Object> COLUMN_FAMILY_DEFAULTS =
            parseSettings(
                    """
                    arenaBlockSize=0 blobCompactionReadaheadSize=0 blobCompressionType=0
                    blobFileSize=268435456 blobFileStartingLevel=0
                    blobGarbageCollectionAgeCutoff=0.25 blobGarbageCollectionForceThreshold=1.0
                    bloomLocality=0 bottommostCompressionType=127 compactionPriority=3
                    compactionStyle=0 compressionType=1 disableAutoCompactions=false
                    enableBlobFiles=false enableBlobGarbageCollection=false
                    experimentalMempurgeThreshold=0.0 forceConsistencyChecks=true
                    hardPendingCompactionBytesLimit=274877906944 inplaceUpdateNumLocks=10000
                    inplaceUpdateSupport=false level0FileNumCompactionTrigger=4
                    level0SlowdownWritesTrigger=20 level0StopWritesTrigger=36
                    levelCompactionDynamicLevelBytes=true maxBytesForLevelBase=268435456
                    maxBytesForLevelMultiplier=10.0 maxCompactionBytes=0
                    maxSequentialSkipInIterations=8 maxSuccessiveMerges=0
                    maxTableFilesSizeFIFO=1073741824 maxWriteBufferNumber=2
                    maxWriteBufferNumberToMaintain=0 memtableHugePageSize=0
                    memtableMaxRangeDeletions=0 memtablePrefixBloomSizeRatio=0.0
                    memtableWholeKeyFiltering=false minBlobSize=0 minWriteBufferNumberToMerge=1
                    minTombstonesForRangeConversion=0 readTriggeredCompactionThreshold=0.0
                    numLevels=7 optimizeFiltersForHits=false paranoidFileChecks=false
                    periodicCompactionSeconds=-2 prepopulateBlobCache=0 reportBgIoStats=false
                    softPendingCompactionBytesLimit=68719476736 targetFileSizeBase=67108864
                    targetFileSizeMultiplier=1 ttl=-2 writeBufferSize=67108864
                    """);

    /// For reads, writes, flushes and ingestion.
    private static final Map<String, Object> PER_CALL =
            parseSettings(
                    """
                    allowBlockingFlush=true allowGlobalSeqNo=true allowWriteStall=false
                    asyncIo=false autoPrefixMode=false backgroundPurgeOnIteratorCleanup=false
                    deadline=0 disableWAL=false fillCache=true ignoreMissingColumnFamilies=false
                    ignoreRangeDeletions=false ingestBehind=false ioTimeout=0 iterStartTs=0
                    iterateLowerBound=0 iterateUpperBound=0 listenerWait=false
                    lowPri=false managed=false
                    maxSkippableInternalKeys=0 memtableInsertHintPerBatch=false moveFiles=false
                    noSlowdown=false pinData=false prefixSameAsStart=false readTier=0
                    readaheadSize=0 snapshot=0 snapshotConsistency=true sync=false tailing=false
                    timestamp=0 totalOrderSeek=false valueSizeSoftLimit=-1 verifyChecksums=true
                    waitForFlush=true writeGlobalSeqno=false
                    """);

    private OptionDefaults() {}

    /// Reads `name=value …`.
    static Map<String, Object> parseSettings(String settings) {
        var values = new HashMap<String, Object>();
        for (var setting : settings.split("\\s+")) {
            var parts = setting.split("=", 2);
            values.put(OptionSet.normalisedKey(parts[0]), parseValue(parts[1]));
        }
        return values;
    }

    /// A boolean or a number if the text is one, and otherwise the text.
    static Object parseValue(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        try {
            return text.contains(".") ? (Object) Double.valueOf(text) : Long.valueOf(text);
        } catch (NumberFormatException _) {
            return text;
        }
    }

    /// @return null if the option is unknown
    static Object defaultValue(String key) {
        return switch (key) {
            case "compressionperlevel" -> new byte[0];
            case "maxbytesforlevelmultiplieradditional" -> new int[] {1, 1, 1, 1, 1, 1, 1};
            default ->
                    PER_CALL.getOrDefault(
                            key,
                            DATABASE_DEFAULTS.getOrDefault(key, COLUMN_FAMILY_DEFAULTS.get(key)));
        };
    }

    /// Whether an option belongs to `DBOptions`.
    static boolean isDatabaseOption(String key) {
        return DATABASE_DEFAULTS.containsKey(key);
    }
}
