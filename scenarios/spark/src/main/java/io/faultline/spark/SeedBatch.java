package io.faultline.spark;

import io.faultline.scenario.campaign.Task;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A compact, serializable form of simulation runs that differ only in their seed, so that the
/// scenario is sent to a Spark executor once rather than once per run.
///
/// @param task the common part of the tasks, as [Task#toJson] writes it
/// @param once the seeds to run once
/// @param twice the seeds to run twice, to check determinism
record SeedBatch(String task, List<Long> once, List<Long> twice) implements Serializable {

    /// Groups consecutive tasks that differ only in their seed.
    static List<SeedBatch> of(List<Task> tasks) {
        var batches = new ArrayList<SeedBatch>();
        for (int from = 0, to = 0; from < tasks.size(); from = to) {
            var common = common(tasks.get(from));
            while (to < tasks.size() && common(tasks.get(to)).equals(common)) {
                to++;
            }
            var alike = tasks.subList(from, to);
            batches.add(new SeedBatch(common.toJson(), seeds(alike, false), seeds(alike, true)));
        }
        return List.copyOf(batches);
    }

    private static Task common(Task task) {
        return task.with(0, false);
    }

    private static List<Long> seeds(List<Task> tasks, boolean twice) {
        return tasks.stream().filter(task -> task.twice() == twice).map(Task::seed).toList();
    }

    /// Restores the original tasks, not necessarily in their order.
    Stream<Task> tasks() {
        var common = Task.ofJson(task);
        return Stream.concat(
                once.stream().map(seed -> common.with(seed, false)),
                twice.stream().map(seed -> common.with(seed, true)));
    }
}
