package io.faultline.model.workload;

import io.faultline.model.Rate;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;

/// One step of a workload's schedule: the clients' request rate changes at the given time.
public record RateChange(
        @Setting("when the new rate takes effect, measured from the start of the chaos phase")
                Duration at,
        @Setting("the new arrival rate of operations at each shard; default: no operations")
                Optional<Rate> rate) {

    public RateChange {
        Require.notNegative("at", at);
    }

    /// The mean number of operations per second.
    double perSecond() {
        return rate.map(Rate::perSecond).orElse(0.0);
    }
}
