package io.faultline.model.workload;

import io.faultline.model.Definition;

/// The arrival process of a workload's operations: Poisson, or at fixed intervals.
public enum Arrivals {
    @Definition("at random intervals, as a Poisson process")
    RANDOM,
    @Definition("at fixed intervals")
    REGULAR
}
