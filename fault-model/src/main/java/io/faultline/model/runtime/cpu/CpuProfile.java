package io.faultline.model.runtime.cpu;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Attributes the real processor time of one host to its first start, and to its requests. Time
/// counts for the request that was read last, which is accurate while requests do not overlap.
final class CpuProfile {

    /// Further kinds count as unknown.
    private static final int MAX_KINDS = 100;

    /// How many of the latest requests of a kind are kept.
    private static final int MAX_SAMPLES = 4096;

    private final Map<String, Series> kinds = new LinkedHashMap<>();
    private int startCount;
    private long startTime;

    /// Null until the first request after a start.
    private Series current;

    private static final class Series {
        private long[] samples = new long[1];
        private int count;
        private long charged;

        void begin(long cost) {
            if (count == samples.length && count < MAX_SAMPLES) {
                samples = Arrays.copyOf(samples, 2 * count);
            }
            samples[count++ % samples.length] = 0;
            charged += cost;
        }

        void add(long nanos) {
            samples[(count - 1) % samples.length] += nanos;
        }

        /// The first half warms up caches and compilers. The last request also gets all the time
        /// until the end of the run.
        CpuUsage.Requests summary(String kind) {
            int end = count > 2 ? count - 1 : count;
            var warm =
                    IntStream.range(Math.max(end / 2, count - samples.length), end)
                            .mapToLong(it -> samples[it % samples.length])
                            .sorted()
                            .toArray();
            return new CpuUsage.Requests(
                    kind,
                    count,
                    Arrays.stream(warm).sum() / warm.length,
                    warm[warm.length / 2],
                    charged / count);
        }
    }

    void start() {
        startCount++;
        current = null;
    }

    void beginRequest(String kind, long cost) {
        var key = kinds.size() < MAX_KINDS || kinds.containsKey(kind) ? kind : "";
        current = kinds.computeIfAbsent(key, _ -> new Series());
        current.begin(cost);
    }

    void add(long nanos) {
        if (current != null) {
            current.add(nanos);
        } else if (startCount == 1) {
            startTime += nanos;
        }
    }

    long startTime() {
        return startTime;
    }

    List<CpuUsage.Requests> kinds() {
        return kinds.entrySet().stream().map(it -> it.getValue().summary(it.getKey())).toList();
    }
}
