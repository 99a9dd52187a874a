package io.faultline.model.detector;

import io.faultline.model.Door;
import io.faultline.model.detector.watch.Coordinator;
import io.faultline.model.detector.watch.Watch;

import java.time.Duration;

/// Extension point for custom heartbeat failure detectors that define only the timeout rule.
/// Faultline supplies the rest: monitors, their reports, restarts and clocks.
///
/// An implementation is a record that specifies the heartbeat interval and creates a [Tolerance]. A
/// component `check` or `watch` makes that a scenario setting as well. For a detector with its own
/// protocol, implement [OwnDetector].
@Door
public non-sealed interface OwnHeartbeatDetector extends HeartbeatDetector {

    @Override
    default Duration check() {
        return Duration.ZERO;
    }

    @Override
    default Watch watch() {
        return new Coordinator();
    }
}
