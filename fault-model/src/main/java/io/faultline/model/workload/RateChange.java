package io.faultline.model.workload;

import io.faultline.model.Rate;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One step of a workload's schedule: the clients' request rate changes at the given time.
public record RateChange(
        @Setting("when the new rate takes effect, measured from the start of the chaos phase")
                Duration at,
        @Setting(
                        "the new arrival rate of operations, in a model at each shard; default: no"
                                + " operations")
                Optional<Rate> rate) {

    public RateChange {
        Require.notNegative("at", at);
    }

    /// @throws IllegalArgumentException unless the changes are in chronological order
    public static void requireChronologicalOrder(List<RateChange> schedule) {
        for (int i = 1; i < schedule.size(); i++) {
            if (schedule.get(i).at().compareTo(schedule.get(i - 1).at()) <= 0) {
                throw new IllegalArgumentException(
                        "schedule must be in chronological order; got %sms after %sms"
                                .formatted(
                                        schedule.get(i).at().toMillis(),
                                        schedule.get(i - 1).at().toMillis()));
            }
        }
    }

    /// The mean number of operations per second.
    public double operationsPerSecond() {
        return rate.map(Rate::perSecond).orElse(0.0);
    }
}
