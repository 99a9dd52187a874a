package io.faultline.report.chart;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.OperationLost;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.RequestObserved;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;

import java.time.Duration;
import java.util.Arrays;

/// Time series of client-visible throughput, failures and latency, for the curves in a report's
/// timeline. It counts requests if clients are simulated as actors, and operations otherwise.
///
/// @param window the length of a step
/// @param completedCounts the number completed or answered in each step
/// @param failedCounts the number rejected, lost or abandoned in each step
/// @param medianLatencies the median latency of completions, in nanoseconds, or -1 if there were
///   none
/// @param p99Latencies the 99th percentile
record ClientTimeSeries(
        SimTime window,
        int[] completedCounts,
        int[] failedCounts,
        long[] medianLatencies,
        long[] p99Latencies) {

    private static final int MIN_CAPACITY = 16;
    private static final int MAX_STEPS = 400;
    private static final int LONG_RUN_SECONDS = 20;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1000 * NANOS_PER_MILLI;

    static ClientTimeSeries of(Trace trace, SimTime end) {
        long window = window(end);
        int steps = Math.toIntExact(end.nanos() / window) + 1;
        int[] done = new int[steps];
        int[] failed = new int[steps];
        var latencies = new long[steps][0];
        for (var entry : successes(trace)) {
            int step = (int) (entry.time().nanos() / window);
            if (done[step] == latencies[step].length) {
                latencies[step] = Arrays.copyOf(latencies[step], 2 * done[step] + MIN_CAPACITY);
            }
            latencies[step][done[step]++] = latency(entry.what()).toNanos();
        }
        for (var entry : failures(trace)) {
            failed[(int) (entry.time().nanos() / window)]++;
        }
        long[] median = new long[steps];
        long[] tail = new long[steps];
        for (int step = 0; step < steps; step++) {
            var sorted = Arrays.copyOf(latencies[step], done[step]);
            Arrays.sort(sorted);
            median[step] = percentile(sorted, 50);
            tail[step] = percentile(sorted, 99);
        }
        return new ClientTimeSeries(new SimTime(window), done, failed, median, tail);
    }

    static Iterable<Trace.Entry> successes(Trace trace) {
        return trace.only(
                trace.has(RequestObserved.class)
                        ? RequestAnswered.class
                        : OperationCompleted.class);
    }

    static Iterable<Trace.Entry> failures(Trace trace) {
        return trace.has(RequestObserved.class)
                ? trace.only(RequestFailed.class)
                : trace.only(OperationRejected.class, OperationLost.class);
    }

    /// A step of 1, 2 or 5 times a power of ten; at least a second, except in short runs.
    private static long window(SimTime end) {
        long least = Math.max(NANOS_PER_MILLI, end.nanos() / MAX_STEPS);
        if (end.nanos() >= LONG_RUN_SECONDS * NANOS_PER_SECOND) {
            least = Math.max(NANOS_PER_SECOND, least);
        }
        return Math.round(Axes.unit(least));
    }

    private static Duration latency(Observation done) {
        return done instanceof RequestAnswered answered
                ? answered.latency()
                : ((OperationCompleted) done).latency();
    }

    private static long percentile(long[] sorted, int percent) {
        return sorted.length == 0
                ? -1
                : sorted[(int) Math.ceil(sorted.length * percent / 100.0) - 1];
    }

    boolean isEmpty() {
        return Arrays.stream(completedCounts).allMatch(count -> count == 0)
                && Arrays.stream(failedCounts).allMatch(count -> count == 0);
    }
}
