package io.faultline.model.job;

import io.faultline.model.cluster.PartitionId;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The job scheduler's table of which shard should run each job. Places jobs greedily, heaviest
/// first, on the least loaded or first free shard that has the required equipment.
final class JobPlacement {

    private final Jobs settings;
    private final List<PartitionId> partitions;
    private final Map<Job, PartitionId> assignments = new HashMap<>(); // looked up, never iterated
    private final Map<PartitionId, Long> nextFreeTime =
            new HashMap<>(); // looked up, never iterated

    JobPlacement(Jobs settings, List<PartitionId> partitions) {
        this.settings = settings;
        this.partitions = partitions;
        settings.list().forEach(job -> assignments.put(job, job.on()));
    }

    /// The jobs assigned to a shard, heaviest first.
    List<Job> jobsOn(PartitionId partition) {
        return settings.list().stream()
                .filter(job -> partition.equals(assignments.get(job)))
                .sorted(Comparator.comparing(Job::load).reversed())
                .toList();
    }

    /// The shard to which a job is assigned, if any.
    Optional<PartitionId> shardOf(Job job) {
        return Optional.ofNullable(assignments.get(job));
    }

    /// Assigns jobs to healthy shards, heaviest first, taking earlier assignments into account.
    ///
    /// @return the new shard of each job that could be placed
    SequencedMap<Job, PartitionId> assign(
            Collection<Job> jobs, Predicate<PartitionId> healthy, long now) {
        jobs.forEach(assignments::remove);
        var found = new LinkedHashMap<Job, PartitionId>();
        var heaviestFirst =
                jobs.stream().sorted(Comparator.comparing(Job::load).reversed()).toList();
        for (var job : heaviestFirst) {
            partitions.stream()
                    .filter(healthy)
                    .filter(partition -> settings.hasEquipment(job, partition))
                    .min(shardPreference(now))
                    .ifPresent(partition -> {
                        assignments.put(job, partition);
                        nextFreeTime.put(
                                partition,
                                nextFreeTime(partition, now) + settings.start().toNanos());
                        found.put(job, partition);
                    });
        }
        return found;
    }

    private Comparator<PartitionId> shardPreference(long now) {
        return switch (settings.to()) {
            case LEAST_LOADED -> {
                var loads = loadByShard();
                yield Comparator.comparing(partition -> loads.getOrDefault(partition, 0));
            }
            case FIRST_FREE -> Comparator.comparing(partition -> nextFreeTime(partition, now));
        };
    }

    private long nextFreeTime(PartitionId partition, long now) {
        return Math.max(now, nextFreeTime.getOrDefault(partition, now));
    }

    private Map<PartitionId, Integer> loadByShard() {
        var loads = new TreeMap<PartitionId, Integer>();
        for (var job : settings.list()) {
            shardOf(job).ifPresent(place -> loads.merge(place, job.load(), Integer::sum));
        }
        return loads;
    }
}
