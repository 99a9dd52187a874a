package io.faultline.model.monitor;

import io.faultline.model.Probability;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// Beyond what a monitor raises alerts. All comparisons are strict; that the quorum is lost is an
/// alert in any case.
public record AlertLimits(
        @Setting(value = "the maximum number of failed shards", byDefault = "0") int failed,
        @Setting(value = "the maximum number of suspected shards", byDefault = "2") int suspected,
        @Setting(
                        value =
                                "the maximum time from the first sign of a failure to its"
                                        + " detection",
                        byDefault = "500ms")
                Duration detection,
        @Setting(value = "the maximum time that a shard may remain failed", byDefault = "5s")
                Duration recovery,
        @Setting(
                        value = "the minimum fraction of finished recovery attempts that succeed",
                        byDefault = "90%")
                Probability success,
        @Setting(value = "the maximum number of queued recoveries", byDefault = "5") int queued,
        @Setting(value = "the minimum fraction of healthy shards", byDefault = "50%")
                Probability healthy,
        @Setting(value = "the maximum number of failed recovery attempts", byDefault = "5")
                int failedAttempts,
        @Setting(
                        value = "the maximum time spent waiting for in-flight operations",
                        byDefault = "5s")
                Duration draining,
        @Setting(
                        value =
                                "the minimum fraction of retained samples in which the system was"
                                        + " healthy",
                        byDefault = "0%")
                Probability healthyPolls) {

    public AlertLimits {
        Require.notNegative("failed", failed);
        Require.notNegative("suspected", suspected);
        Require.notNegative("queued", queued);
        Require.notNegative("failedAttempts", failedAttempts);
        Require.notNegative("detection", detection);
        Require.notNegative("recovery", recovery);
        Require.notNegative("draining", draining);
    }

    /// The limit of a rule: a number, nanoseconds, or a share of 1.
    double of(AlertRule rule) {
        return switch (rule) {
            case FAILED -> failed;
            case SUSPECTED -> suspected;
            case DETECTION_LATENCY -> detection.toNanos();
            case RECOVERY_LATENCY -> recovery.toNanos();
            case SUCCESS_RATE -> success.value();
            case QUEUE_DEPTH -> queued;
            case HEALTH_RATIO -> healthy.value();
            case FAILED_ATTEMPTS -> failedAttempts;
            case DRAINING -> draining.toNanos();
            case QUORUM_LOST -> 0;
            case HEALTHY_POLLS -> healthyPolls.value();
        };
    }
}
