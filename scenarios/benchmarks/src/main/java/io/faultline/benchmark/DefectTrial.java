package io.faultline.benchmark;

/// The result of searching one seed range for a known defect, in the [DefectBenchmark] benchmark.
/// If the defect was not found, the costs are lower bounds.
///
/// @param cpuSeconds the CPU time until the failure was confirmed in a fresh JVM
/// @param cpuSecondsUntilReport the CPU time until the search printed the path of the failure's
///   report; `cpuSeconds` if it did not do so earlier
/// @param controlFailures the failures that did not count because the fixed version failed too
/// @param otherFailures the failures that did not count because the defect's check held, or
///   Faultline itself failed
record DefectTrial(
        double cpuSeconds,
        double cpuSecondsUntilReport,
        long seedCount,
        boolean found,
        int controlFailures,
        int otherFailures) {}
