package io.faultline.scenario.lint;

import io.faultline.model.Definition;
import io.faultline.model.detector.HeartbeatTimeout;
import io.faultline.scenario.ParsedScenario;

import java.util.stream.Stream;

/// Lint rule that flags suspicion and failure timeouts with no heartbeat due between them. A
/// suspicion caused by lost heartbeats can then never be cleared, so the gap only delays detection.
///
/// Timeouts that are at most two check intervals apart are treated as a single timeout.
@Definition(
        "a heartbeat that can clear a suspicion is due before the shard is declared failed."
                + " Timeouts that are at most two checks apart are treated as one")
public record NoSecondChance() implements LintRule {

    @Override
    public Stream<Contradiction> check(ParsedScenario written) {
        return DetectorTimeouts.of(written.scenario().protocol()).stream()
                .filter(detector -> detector.detector() instanceof HeartbeatTimeout)
                .filter(NoSecondChance::isDenied)
                .flatMap(detector -> {
                    var between = detector.failure().minus(detector.suspect());
                    return broken(
                            "a shard that is suspected because of lost heartbeats is always"
                                    + " declared failed: no heartbeat is due in between",
                            "failure %s - suspect %s = %s < heartbeat %s"
                                    .formatted(
                                            RoundedDurations.about(detector.failure()),
                                            RoundedDurations.about(detector.suspect()),
                                            RoundedDurations.about(between),
                                            RoundedDurations.about(detector.heartbeat())),
                            detector.tolerate(
                                    "failure",
                                    detector.suspect()
                                            .plus(
                                                    Margins.gap(
                                                            written.scenario(),
                                                            detector.heartbeat()))
                                            .plus(detector.check())),
                            detector.setting(written, "failure"),
                            detector.setting(written, "suspect"),
                            detector.setting(written, "heartbeat"));
                });
    }

    /// Heartbeats arrive at multiples of the period, so one must fall between the two timeouts.
    private static boolean isDenied(DetectorTimeouts detector) {
        long period = detector.heartbeat().toNanos();
        long suspect = detector.suspect().toNanos();
        long failure = detector.failure().toNanos();
        return failure - suspect > 2 * detector.check().toNanos()
                && suspect / period == (failure + detector.check().toNanos()) / period;
    }
}
