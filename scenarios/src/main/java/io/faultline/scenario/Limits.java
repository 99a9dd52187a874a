package io.faultline.scenario;

import io.faultline.model.Require;
import io.faultline.model.Setting;

/// When a run is given up.
public record Limits(
        @Setting(value = "the maximum number of events in a run", byDefault = "50000000")
                long events) {

    public Limits {
        Require.atLeast(1, "events", events);
    }
}
