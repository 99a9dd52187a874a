package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Interval;

import java.util.ArrayList;

/// Describes a [ClientStall] in the results of the progress check.
record StallDescriptions(Trace trace, Disruptions disruptions) {

    private static final int MAX_QUOTE_LENGTH = 160;
    private static final int MAX_LISTED = 3;

    String headline(ClientStall stall) {
        if (disruptions.isUnderLastingCause(stall.span().from())) {
            return summary(stall);
        }
        long faultFree =
                disruptions.watchedPeriods().stream()
                        .mapToLong(Interval::from)
                        .filter(it -> it <= stall.span().from())
                        .max()
                        .orElseThrow();
        return summary(stall) + ", with no fault active since " + formatInstant(faultFree);
    }

    static String summary(ClientStall stall) {
        return "%s had no successful %s from %s to %s"
                .formatted(
                        stall.series().client(),
                        stall.series().noun(),
                        formatInstant(stall.span().from()),
                        formatInstant(stall.span().to()));
    }

    String details(ClientStall stall) {
        var parts = new ArrayList<String>();
        if (isBlockedOnOneCall(stall)) {
            parts.add(
                    "'%s' has waited since %s"
                            .formatted(
                                    quoteEntry(stall.longestAttempt().call().invocationIndex()),
                                    formatInstant(stall.longestAttempt().fromNanos())));
        }
        stall.lastFailure()
                .ifPresent(last ->
                        parts.add(
                                "%s failed, the last with '%s'"
                                        .formatted(
                                                Quantity.count(
                                                        stall.failedAttempts().size(), "call"),
                                                quoteEntry(last.call().endIndex().orElseThrow()))));
        for (var exit : disruptions.fatalExits().stream().limit(MAX_LISTED).toList()) {
            parts.add(
                    "%s exited at %s with code %s and has no restartAfter"
                            .formatted(
                                    exit.host(),
                                    formatInstant(exit.to()),
                                    exit.exitCode().orElseThrow()));
        }
        return String.join("; ", parts);
    }

    /// Whether one call accounts for most of a wait.
    static boolean isBlockedOnOneCall(ClientStall stall) {
        return stall.failedAttempts().isEmpty()
                || stall.longestAttempt().durationNanos() > stall.span().length() / 2;
    }

    /// The invocation of the call that hangs, or the last failure.
    static int witnessEntryIndex(ClientStall stall) {
        return stall.lastFailure()
                .filter(_ -> !isBlockedOnOneCall(stall))
                .map(TimedCall::call)
                .flatMap(it -> it.endIndex())
                .orElse(stall.longestAttempt().call().invocationIndex());
    }

    String quoteEntry(int entry) {
        var line = trace.get(entry).what().toString();
        return Printable.truncate(line, MAX_QUOTE_LENGTH);
    }

    static String formatInstant(long nanos) {
        return Quantity.inMilliseconds(SimTime.format(nanos));
    }
}
