/// Distributes the simulation runs of a campaign over an Apache Spark cluster. Spark only schedules
/// tasks, retries those of lost executors and collects the results.
package io.faultline.spark;
