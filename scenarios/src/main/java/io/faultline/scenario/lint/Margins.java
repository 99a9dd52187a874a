package io.faultline.scenario.lint;

import io.faultline.model.leadership.Leadership;
import io.faultline.scenario.Scenario;

import java.time.Duration;

/// Pessimistic estimates of heartbeat gaps, round trips, and detection and recovery times, from
/// which lint rules compute the values that they suggest. A rule reports only what is certain to go
/// wrong, but its suggested fix must also cover what is merely likely.
final class Margins {

    /// Runs of lost heartbeats that are rarer than this are ignored.
    private static final double NEGLIGIBLE_PROBABILITY = 1e-3;

    private static final int MAX_LOST_HEARTBEATS = 100;

    private Margins() {}

    /// The longest time between two heartbeats of a healthy sender, as they arrive.
    static Duration maxHeartbeatGap(Scenario scenario, Duration heartbeat) {
        var network = scenario.topology().network();
        double loss = network.loss().value();
        long periods =
                loss == 0 ? 1 : (long) Math.ceil(Math.log(NEGLIGIBLE_PROBABILITY) / Math.log(loss));
        return heartbeat
                .multipliedBy(Math.clamp(periods, 1, MAX_LOST_HEARTBEATS))
                .plus(Leadership.upperBound(network.latency()))
                .minus(RoundedDurations.minimum(network.latency()))
                .plus(Leadership.upperBound(network.jitter()));
    }

    /// The longest round trip.
    static Duration maxRoundTrip(Scenario scenario) {
        var network = scenario.topology().network();
        return network.roundTrips().values().stream()
                .flatMap(trips -> trips.values().stream())
                .reduce(
                        Leadership.upperBound(network.latency()).multipliedBy(2),
                        RoundedDurations::max)
                .plus(Leadership.upperBound(network.jitter()).multipliedBy(2));
    }

    /// The longest first attempt to recover a shard.
    static Duration maxAttemptDuration(Scenario scenario) {
        var recovery = scenario.protocol().recovery();
        var phases = recovery.strategy().levels(recovery).getFirst().phases();
        return Leadership.upperBound(phases.detecting())
                .plus(Leadership.upperBound(phases.redistributing()))
                .plus(Leadership.upperBound(phases.rebalancing()))
                .plus(Leadership.upperBound(phases.validating()))
                .plus(
                        recovery.transfer()
                                .map(transfer -> transfer.moving(scenario.topology().entities()))
                                .orElse(Duration.ZERO));
    }

    /// The time from a crash until it is detected.
    static Duration maxDetectionTime(Scenario scenario) {
        return scenario.protocol()
                .detector()
                .map(detector -> detector.detection().plus(maxRoundTrip(scenario)))
                .orElse(Duration.ZERO);
    }

    /// The time from a crash until its recovery, if all planned crashes queue up before it.
    static Duration maxRecoveryTime(Scenario scenario) {
        var topology = scenario.topology();
        long lost =
                PermanentLosses.ofCrashes(scenario).stream()
                                .mapToLong(PermanentLosses.Loss::count)
                                .sum()
                        * Math.ceilDiv(topology.partitions(), topology.nodeIds().size());
        long turns = Math.ceilDiv(lost, scenario.protocol().recovery().maxConcurrent());
        return maxDetectionTime(scenario)
                .plus(
                        maxAttemptDuration(scenario)
                                .plus(maxRoundTrip(scenario))
                                .multipliedBy(2 * Math.max(1, turns)));
    }
}
