package io.faultline.model.detector;

import io.faultline.model.detector.watch.Watch;

import java.time.Duration;

/// A heartbeat failure detector that takes its heartbeat interval, check interval, monitors and
/// confirmation time from the shared [HeartbeatSettings] settings.
public sealed interface StandardHeartbeatDetector extends HeartbeatDetector
        permits MissedHeartbeats, PhiAccrual, NfdS, NfdE, Bertier {

    HeartbeatSettings listening();

    @Override
    default Duration heartbeat() {
        return listening().heartbeat();
    }

    @Override
    default Duration check() {
        return listening().check();
    }

    @Override
    default Watch watch() {
        return listening().watch();
    }

    /// How long a suspicion must last before the shard is declared failed, in nanoseconds.
    default long confirmationNanos() {
        return listening().confirm().toNanos();
    }
}
