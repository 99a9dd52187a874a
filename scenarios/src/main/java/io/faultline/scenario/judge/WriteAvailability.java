package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Interval;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Checks that a service accepts the writes of declared clients again once the faults have healed.
/// These clients keep writing after chaos until they succeed, so a run that ends with failed writes
/// has not shown a recovery.
///
/// @param lastFaultFreePeriod the last fault-free period, which lasts until the end of the run
/// @param maxWriteOutageNanos for how long writes may fail while reads succeed
record WriteAvailability(
        Trace trace,
        List<TimedCall> calls,
        Interval lastFaultFreePeriod,
        long maxWriteOutageNanos) {

    private static final int MAX_QUOTE_LENGTH = 160;

    /// Empty if the client's last write succeeded, or none ever did.
    Optional<Judgement> judge(String client) {
        var own =
                calls.stream()
                        .filter(it ->
                                it.client().equals(client) && it.call().endIndex().isPresent())
                        .toList();
        var success =
                own.stream()
                        .filter(it -> it.isWrite() && it.isSuccess())
                        .mapToLong(TimedCall::toNanos)
                        .max();
        long from = Math.max(lastFaultFreePeriod.from(), success.orElse(Long.MAX_VALUE));
        var later = own.stream().filter(it -> it.fromNanos() > from).toList();
        var failed = later.stream().filter(TimedCall::isWrite).toList();
        if (failed.size() < 2) {
            return Optional.empty();
        }
        var last = failed.getLast();
        int witness = last.call().endIndex().orElseThrow();
        boolean isReadable =
                later.stream().anyMatch(it -> it.isSuccess() && it.toNanos() < last.toNanos());
        boolean isViolated = isReadable && last.toNanos() - from >= maxWriteOutageNanos;
        var finding =
                "%s had no successful write from %s to %s, with no fault active: %s failed, the last with '%s'; %s"
                        .formatted(
                                client,
                                new SimTime(from),
                                new SimTime(last.toNanos()),
                                Quantity.count(failed.size(), "write"),
                                excerpt(witness),
                                isViolated
                                        ? "reads succeeded meanwhile; if such failures are correct,"
                                                + " set expect.progress: off"
                                        : "if the service is only slow to recover, raise"
                                                + " phases.quiet");
        var summary =
                "%s had no successful write after %s%s"
                        .formatted(
                                client,
                                new SimTime(from),
                                isViolated ? "" : "; raise phases.quiet");
        return Optional.of(
                new Judgement(
                                CheckKind.CLIENT_PROGRESS.idWithoutKey(),
                                Concern.LIVENESS,
                                isViolated ? Answer.VIOLATED : Answer.INCONCLUSIVE,
                                finding,
                                OptionalInt.of(witness))
                        .withSummary(summary));
    }

    private String excerpt(int entry) {
        var line = trace.get(entry).what().toString();
        return Printable.truncate(line, MAX_QUOTE_LENGTH);
    }
}
