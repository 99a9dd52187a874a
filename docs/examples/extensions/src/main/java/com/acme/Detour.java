package com.acme;

import io.faultline.kernel.random.OwnDistribution;
import io.faultline.model.Probability;
import io.faultline.model.Setting;

import java.time.Duration;

/// How long a message takes where some of them are sent round the long way.
public record Detour(
        @Setting(value = "how long the short way takes", byDefault = "1ms") Duration direct,
        @Setting(value = "how long the long way takes", byDefault = "3ms") Duration detour,
        @Setting(value = "how many take the long way", byDefault = "25%") Probability share)
        implements OwnDistribution {

    public Detour {
        if (detour.compareTo(direct) < 0) {
            throw new IllegalArgumentException("the detour must take as long as the short way");
        }
    }

    @Override
    public double quantile(double u) {
        return u <= 1 - share.value() ? min() : max();
    }

    @Override
    public double mean() {
        return min() + share.value() * (max() - min());
    }

    @Override
    public double min() {
        return direct.toNanos();
    }

    @Override
    public double max() {
        return detour.toNanos();
    }
}
