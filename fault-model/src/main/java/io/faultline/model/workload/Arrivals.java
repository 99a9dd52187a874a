package io.faultline.model.workload;

import io.faultline.model.Definition;

/// When the next operation arrives.
public enum Arrivals {
    @Definition("at random intervals, as a Poisson process")
    RANDOM,
    @Definition("at fixed intervals")
    REGULAR
}
