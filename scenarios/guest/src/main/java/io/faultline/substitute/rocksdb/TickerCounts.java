package io.faultline.substitute.rocksdb;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/// Implements the native methods of RocksDB's `Statistics` in Java, for the RocksDB substitute. It
/// counts keys and bytes read and written, and syncs of the log; other tickers and all histograms
/// are 0.
final class TickerCounts {

    /// `StatsLevel.EXCEPT_DETAILED_TIMERS`.
    private static final byte DEFAULT_LEVEL = 0;

    /// Keyed by the name of the `TickerType`, whose numbers differ between versions.
    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();

    private volatile long level = DEFAULT_LEVEL;

    void add(String ticker, long amount) {
        counts.merge(ticker, amount, Long::sum);
    }

    static Object execute(NativeCall call) {
        return call.method().startsWith("newStatistics")
                ? NativeHandles.add(new TickerCounts())
                : call.selfObject(TickerCounts.class).run(call);
    }

    private Object run(NativeCall call) {
        return switch (call.method()) {
            case "statsLevel" -> level;
            case "setStatsLevel" -> level = call.longArgument(1);
            case "getTickerCount" -> counts.getOrDefault(ticker(call), 0L);
            case "getAndResetTickerCount" -> {
                var count = counts.remove(ticker(call));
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

    private static String ticker(NativeCall call) {
        var lookUp = NativeCall.findMethod(call.type("TickerType"), "getTickerType", 1);
        return ((Enum<?>) NativeCall.invoke(lookUp, null, call.arguments().get(1))).name();
    }
}
