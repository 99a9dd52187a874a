package io.faultline.spark;

import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Task;
import io.faultline.scenario.campaign.Worker;

import org.apache.spark.SparkFiles;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/// The simulation runs that make up one Spark task. One executor core runs them sequentially and
/// returns all their records together.
record ExecutorTask(List<SeedBatch> batches) implements Serializable {

    /// The result of a Spark task.
    ///
    /// @param records the records of the runs, as [RunRecord#toJson] writes them
    /// @param nanos the total wall-clock time of the runs
    record Made(List<String> records, long nanos) implements Serializable {

        long nanosOfRun() {
            return nanos / Math.max(1, records.size());
        }
    }

    /// Lazily creates one worker per executor JVM.
    private static final class Here {
        static final Worker WORKER = new Worker(Runtime.getRuntime().availableProcessors());
    }

    /// Executes the runs in this thread. An exception in a run becomes part of its record.
    Made made() {
        var thread = Thread.currentThread();
        var classes = thread.getContextClassLoader();
        long start = System.nanoTime();
        try {
            var records =
                    batches.stream()
                            .flatMap(SeedBatch::tasks)
                            .map(ExecutorTask::withFiles)
                            .map(Here.WORKER::produceRecord)
                            .flatMap(Optional::stream)
                            .map(RunRecord::toJson)
                            .toList();
            return new Made(records, System.nanoTime() - start);
        } finally {
            thread.setContextClassLoader(classes);
        }
    }

    /// Resolves the task's class path to the local copies on this executor.
    private static Task withFiles(Task task) {
        return task.with(task.classPath().stream().map(SparkFiles::get).toList());
    }
}
