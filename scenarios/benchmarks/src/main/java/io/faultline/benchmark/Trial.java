package io.faultline.benchmark;

/// One search of a range of seeds. If it did not find the defect, its costs are lower bounds.
///
/// @param cpuSeconds until the failure was confirmed in a fresh JVM
/// @param reportedSeconds the CPU time until the search printed the path of the failure's report;
///   `cpuSeconds` if it did not do so earlier
/// @param controlFailures the failures that did not count because the control failed too
/// @param otherFailures those that did not count because the defect's check held, or Faultline
///   itself failed
record Trial(
        double cpuSeconds,
        double reportedSeconds,
        long seeds,
        boolean found,
        int controlFailures,
        int otherFailures) {}
