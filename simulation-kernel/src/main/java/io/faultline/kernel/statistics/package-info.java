/// Statistical analysis of simulation output: estimates, confidence intervals and histograms.
///
/// Consecutive values of one run are autocorrelated: a customer waits about as long as the previous
/// one. A confidence interval that treats them as independent is too narrow. There are two ways to
/// obtain independent values: many runs ([Experiment]), or one long run without its warm-up,
/// divided into batches ([Series#withoutWarmUp], [Series#batches]).
///
/// Time-weighted averages, and tallies that store no values, are in [io.faultline.kernel.process].
package io.faultline.kernel.statistics;
