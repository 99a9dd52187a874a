package io.faultline.scenario.lint;

import io.faultline.model.Definition;
import io.faultline.model.detector.HeartbeatTimeout;
import io.faultline.scenario.Written;

import java.util.stream.Stream;

/// Between suspicion and failure there is time for a heartbeat. If there is none, a suspicion that
/// was due to lost heartbeats is never withdrawn, and all that it does is to make detection slower.
///
/// Time-outs that are no further apart than two checks are meant to be one.
@Definition(
        "a heartbeat that can clear a suspicion is due before the shard is declared failed."
                + " Timeouts that are at most two checks apart are treated as one")
public record NoSecondChance() implements Rule {

    @Override
    public Stream<Contradiction> check(Written written) {
        return Heartbeats.of(written.scenario().protocol()).stream()
                .filter(detector -> detector.detector() instanceof HeartbeatTimeout)
                .filter(NoSecondChance::isDenied)
                .flatMap(detector -> {
                    var between = detector.failure().minus(detector.suspect());
                    return broken(
                            "a shard that is suspected because of lost heartbeats is always"
                                    + " declared failed: no heartbeat is due in between",
                            "failure %s - suspect %s = %s < heartbeat %s"
                                    .formatted(
                                            Spans.about(detector.failure()),
                                            Spans.about(detector.suspect()),
                                            Spans.about(between),
                                            Spans.about(detector.heartbeat())),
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

    /// Of a partition that is heard from at multiples of a period, silence ends at one of them.
    private static boolean isDenied(Heartbeats detector) {
        long period = detector.heartbeat().toNanos();
        long suspect = detector.suspect().toNanos();
        long failure = detector.failure().toNanos();
        return failure - suspect > 2 * detector.check().toNanos()
                && suspect / period == (failure + detector.check().toNanos()) / period;
    }
}
