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
    private final int entitiesAtStart;
    private final String whose;
    private final int sources;
    private int entities;

    // Random streams, created on first use.
    private RandomStream arrivals;
    private RandomStream services;
    private RandomStream writes;

    /// @param whose the suffix of the random streams' names
    /// @param sources the number of request sources, in all locations, that share the shard's load
    RequestGenerator(Workload workload, String whose, int entitiesAtStart, int sources) {
        this.workload = workload;
        this.entitiesAtStart = entitiesAtStart;
        this.whose = whose;
        this.sources = sources;
    }

    /// Scales the rate to the given number of entities from now on.
    void follow(int entities) {
        this.entities = entities;
    }

    /// The time until one source's next request, in nanoseconds; empty if there is none.
    OptionalLong untilNext() {
        long now = Kronos.currentTime();
        long from = now;
        double perSecond = workload.rate().perSecond();
        for (var change : workload.schedule()) {
            long at = change.at().toNanos();
            if (at > from) {
                long next = from + draw(perSecond);
                if (next < at) {
                    return OptionalLong.of(next - now);
                }
                // Exponential intervals are memoryless, so sampling restarts when the rate
                // changes. Regular intervals restart too, by definition.
                from = at;
            }
            perSecond = change.perSecond();
        }
        long last = draw(perSecond);
        return last == NEVER ? OptionalLong.empty() : OptionalLong.of(from - now + last);
    }

    private long draw(double perSecond) {
        double share = perSecond * entities / entitiesAtStart / sources;
        if (share <= 0) {
            return NEVER;
        }
        double mean = NANOS_PER_SECOND / share;
        return switch (workload.arrivals()) {
            case RANDOM -> {
                if (arrivals == null) {
                    arrivals = Kronos.random("workload.arrival/" + whose);
                }
                yield new Exponential(mean).sampleNanos(arrivals);
            }
            case REGULAR -> Math.round(mean);
        };
    }

    /// Samples the service time and the kind (read or write) of the next operation.
    Work work() {
        if (services == null) {
            services = Kronos.random("workload.service/" + whose);
        }
        long nanos = workload.service().sampleNanos(services);
        return new Work(nanos, !workload.hasReads() || isWrite());
    }

    private boolean isWrite() {
        if (writes == null) {
            writes = Kronos.random("workload.writes/" + whose);
        }
        return writes.nextBoolean(workload.writes().value());
    }
}
