package io.faultline.substitute.rocksdb;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/// Implements the native methods of RocksDB's `Statistics` in Java, for the RocksDB substitute. It
/// counts keys and bytes read and written, and syncs of the log; other tickers and all histograms
/// are 0.
final class TickerCounts {

    /// `StatsLevel.EXCEPT_DETAILED_TIMERS`.
    private static final byte DEFAULT_STATS_LEVEL = 0;

    /// Keyed by the name of the `TickerType`, whose numbers differ between versions.
    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();

    private volatile long statsLevel = DEFAULT_STATS_LEVEL;

    void add(String ticker, long amount) {
        counts.merge(ticker, amount, Long::sum);
    }

    static Object execute(NativeCall call) {
        return call.methodName().startsWith("newStatistics")
                ? NativeHandles.add(new TickerCounts())
                : call.selfObject(TickerCounts.class).executeOnInstance(call);
    }

    private Object executeOnInstance(NativeCall call) {
        return switch (call.methodName()) {
            case "statsLevel" -> statsLevel;
            case "setStatsLevel" -> statsLevel = call.longArgument(1);
            case "getTickerCount" -> counts.getOrDefault(tickerName(call), 0L);
            case "getAndResetTickerCount" -> {
                var count = counts.remove(tickerName(call));
                yield count == null ? 0 : count;
            }
            case "getHistogramData" -> call.newInstance("HistogramData", 0, 0, 0, 0, 0, 0, 0, 0, 0);
            case "getHistogramString" -> "Count: 0\n";
            case "toString" ->
                    counts.entrySet().stream()
                            .map(it -> it.getKey() + " COUNT : " + it.getValue() + "\n")
                            .collect(Collectors.joining());
            case "reset" -> {
                counts.clear();
                yield null;
            }
            default -> throw call.unsupported();
        };
    }

    private static String tickerName(NativeCall call) {
        var lookUp = NativeCall.findMethod(call.type("TickerType"), "getTickerType", 1);
        return ((Enum<?>) NativeCall.invoke(lookUp, null, call.arguments().get(1))).name();
    }
}
