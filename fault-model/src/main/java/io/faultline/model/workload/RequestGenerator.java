package io.faultline.model.workload;

import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Exponential;
import io.faultline.kernel.random.RandomStream;
import io.faultline.model.cluster.Work;

import java.util.OptionalLong;

/// Generates the load that the clients in one location put on one shard: inter-arrival times,
/// service times and the mix of reads and writes, each from a dedicated random stream. The rate
/// follows the workload's schedule and scales with the number of entities that the shard holds.
final class RequestGenerator {

    private static final double NANOS_PER_SECOND = 1e9;

    /// A delay longer than any run.
    private static final long NEVER = Long.MAX_VALUE / 2;

    private final Workload workload;
    private final int initialEntityCount;
    private final String streamSuffix;
    private final int sourceCount;
    private int entityCount;

    // Random streams, created on first use.
    private RandomStream arrivalRandom;
    private RandomStream serviceTimeRandom;
    private RandomStream writeMixRandom;

    /// @param streamSuffix the suffix of the random streams' names
    /// @param sourceCount the number of request sources, in all locations, that share the shard's
    ///   load
    RequestGenerator(
            Workload workload, String streamSuffix, int initialEntityCount, int sourceCount) {
        this.workload = workload;
        this.initialEntityCount = initialEntityCount;
        this.streamSuffix = streamSuffix;
        this.sourceCount = sourceCount;
    }

    /// Scales the rate to the given number of entities from now on.
    void scaleToEntities(int entities) {
        this.entityCount = entities;
    }

    /// The time until one source's next request, in nanoseconds; empty if there is none.
    OptionalLong nanosUntilNext() {
        long now = Kronos.currentTime();
        long from = now;
        double perSecond = workload.rate().perSecond();
        for (var change : workload.schedule()) {
            long at = change.at().toNanos();
            if (at > from) {
                long next = from + sampleIntervalNanos(perSecond);
                if (next < at) {
                    return OptionalLong.of(next - now);
                }
                // Exponential intervals are memoryless, so sampling restarts when the rate
                // changes. Regular intervals restart too, by definition.
                from = at;
            }
            perSecond = change.operationsPerSecond();
        }
        long last = sampleIntervalNanos(perSecond);
        return last == NEVER ? OptionalLong.empty() : OptionalLong.of(from - now + last);
    }

    private long sampleIntervalNanos(double perSecond) {
        double share = perSecond * entityCount / initialEntityCount / sourceCount;
        if (share <= 0) {
            return NEVER;
        }
        double mean = NANOS_PER_SECOND / share;
        return switch (workload.arrivals()) {
            case RANDOM -> {
                if (arrivalRandom == null) {
                    arrivalRandom = Kronos.random("workload.arrival/" + streamSuffix);
                }
                yield new Exponential(mean).sampleNanos(arrivalRandom);
            }
            case REGULAR -> Math.round(mean);
        };
    }

    /// Samples the service time and the kind (read or write) of the next operation.
    Work sampleWork() {
        if (serviceTimeRandom == null) {
            serviceTimeRandom = Kronos.random("workload.service/" + streamSuffix);
        }
        long nanos = workload.service().sampleNanos(serviceTimeRandom);
        return new Work(nanos, !workload.hasReads() || drawIsWrite());
    }

    private boolean drawIsWrite() {
        if (writeMixRandom == null) {
            writeMixRandom = Kronos.random("workload.writes/" + streamSuffix);
        }
        return writeMixRandom.nextBoolean(workload.writes().value());
    }
}
