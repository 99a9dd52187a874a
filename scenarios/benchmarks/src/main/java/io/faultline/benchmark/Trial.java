package io.faultline.benchmark;

/// One search of a range of seeds. If it did not find the defect, its costs are lower bounds.
///
/// @param controlFailures the failures that did not count because the control failed too
/// @param otherFailures those that did not count because the defect's check held, or Faultline
///   itself failed
record Trial(
        double cpuSeconds, long seeds, boolean found, int controlFailures, int otherFailures) {}
