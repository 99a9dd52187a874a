package io.faultline.scenario.lint;

import io.faultline.model.Definition;
import io.faultline.model.recovery.RecoverySettings.Contention;
import io.faultline.scenario.Written;
import io.faultline.scenario.lint.Contradiction.Setting;

import java.util.stream.Stream;

/// A recovery waits for its turn for as long as the one before takes. Otherwise, of partitions that
/// fail together, only as many are recovered as may be at once, and the others give up in the line.
@Definition(
        "a recovery waits for its turn (`lockTimeout`) for at least as long as the one before it"
                + " takes")
public record TurnNeverComes() implements Rule {

    @Override
    public Stream<Contradiction> check(Written written) {
        var recovery = written.scenario().protocol().recovery();
        int survivable = (written.scenario().topology().partitions() - 1) / 2;
        var phases = recovery.strategy().levels(recovery).getFirst().phases();
        var usual =
                Spans.mean(phases.detecting())
                        .plus(Spans.mean(phases.redistributing()))
                        .plus(Spans.mean(phases.rebalancing()))
                        .plus(Spans.mean(phases.validating()));
        if (recovery.contention() != Contention.QUEUE
                || recovery.brakes().isPresent()
                || survivable <= recovery.maxConcurrent()
                || recovery.lockTimeout().filter(most -> most.compareTo(usual) < 0).isEmpty()) {
            return Stream.empty();
        }
        return broken(
                "if more than %s fail together, the others give up before their turn comes"
                        .formatted(
                                recovery.maxConcurrent() == 1
                                        ? "one partition"
                                        : recovery.maxConcurrent() + " partitions"),
                "lockTimeout %s < %s, the usual length of a recovery"
                        .formatted(Spans.about(recovery.lockTimeout().get()), Spans.about(usual)),
                Remedy.atLeast(
                        "protocol.recovery.lockTimeout",
                        usual.multipliedBy(
                                2L * Math.ceilDiv(survivable, recovery.maxConcurrent()))),
                Setting.of(written, "protocol.recovery.lockTimeout"),
                Setting.of(written, "protocol.recovery.maxConcurrent"),
                Setting.of(written, "protocol.recovery.phases.redistributing"),
                Setting.of(written, "protocol.recovery.phases.rebalancing"));
    }
}
