package io.faultline.scenario.judge;

import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.invariant.history.TimedCall.Ending;
import io.faultline.report.timeline.Interval;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/// A period in which a client waited for a response although no fault was active. A stated
/// `progress` or `failover` bounds it. It is usually one call, but may span retries.
///
/// @param faultFreePeriod the enclosing fault-free period
/// @param span from the first call to the response, or to when the client last waited
/// @param waitedNanos the part of the span that counts: calls, and the pauses before calls that
///   failed
/// @param failedAttempts the calls that failed in this time
/// @param longestAttempt the call that was pending for the longest time
/// @param ending the response that ended the wait; [Ending#UNKNOWN] if none came in the period
record ClientStall(
        CallSeries series,
        Interval faultFreePeriod,
        Interval span,
        long waitedNanos,
        List<TimedCall> failedAttempts,
        TimedCall longestAttempt,
        Ending ending) {

    /// A shorter wait at the end of a run is ignored.
    static final long MIN_FINAL_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

    /// The waits of a series, in order of time.
    ///
    /// @param periods disjoint and in order of time
    /// @param longestPause how much of a pause between two failed calls counts; the client was idle
    ///   for the rest
    static List<ClientStall> in(CallSeries series, List<Interval> periods, long longestPause) {
        var stalls = new ArrayList<ClientStall>();
        var later = new ArrayDeque<>(series.attempts());
        var current = new ArrayList<TimedCall>();
        for (var period : periods) {
            while (!later.isEmpty() && later.peek().fromNanos() <= period.to()) {
                current.add(later.remove());
            }
            current.removeIf(it -> it.toNanos() < period.from());
            var events = new ArrayList<Event>();
            for (var attempt : current) {
                events.add(new Event(Math.max(attempt.fromNanos(), period.from()), attempt, true));
                events.add(new Event(Math.min(attempt.toNanos(), period.to()), attempt, false));
            }
            events.sort(Comparator.comparingLong(Event::timeNanos));
            var stopwatch = new Stopwatch(series, period, longestPause);
            events.forEach(stopwatch::onEvent);
            stopwatch.endStall(Ending.UNKNOWN);
            stalls.addAll(stopwatch.stalls);
        }
        return stalls;
    }

    Optional<TimedCall> lastFailure() {
        return failedAttempts.isEmpty() ? Optional.empty() : Optional.of(failedAttempts.getLast());
    }

    private record Event(long timeNanos, TimedCall attempt, boolean isInvocation) {}

    private static final class Stopwatch {

        private final CallSeries series;
        private final Interval faultFreePeriod;
        private final long maxPauseNanos;
        private final List<ClientStall> stalls = new ArrayList<>();
        private final SequencedSet<TimedCall> pendingAttempts = new LinkedHashSet<>();
        private final List<TimedCall> failedAttempts = new ArrayList<>();
        private Optional<TimedCall> longestAttempt = Optional.empty(); // empty between waits
        private long startNanos;
        private long nowNanos;
        private long waitedNanos;

        /// Counts only once a later call fails: the service may have recovered during the pause.
        private long pausedNanos;

        Stopwatch(CallSeries series, Interval faultFreePeriod, long maxPauseNanos) {
            this.series = series;
            this.faultFreePeriod = faultFreePeriod;
            this.maxPauseNanos = maxPauseNanos;
        }

        void onEvent(Event event) {
            var attempt = event.attempt;
            if (longestAttempt.isEmpty()) {
                startNanos = event.timeNanos;
            } else if (pendingAttempts.isEmpty()) {
                pausedNanos += Math.min(event.timeNanos - nowNanos, maxPauseNanos);
            } else {
                waitedNanos += event.timeNanos - nowNanos;
            }
            nowNanos = event.timeNanos;
            if (event.isInvocation) {
                pendingAttempts.add(attempt);
                longestAttempt =
                        longestAttempt.filter(it -> it.durationNanos() >= attempt.durationNanos());
                longestAttempt = longestAttempt.or(() -> Optional.of(attempt));
                return;
            }
            pendingAttempts.remove(attempt);
            var ending =
                    attempt.toNanos() > faultFreePeriod.to() ? Ending.UNKNOWN : attempt.ending();
            if (ending.isResponse()) {
                endStall(ending);
            } else if (ending == Ending.FAILED) {
                failedAttempts.add(attempt);
                waitedNanos += pausedNanos;
                pausedNanos = 0;
            }
        }

        void endStall(Ending ending) {
            longestAttempt.ifPresent(call ->
                    stalls.add(
                            new ClientStall(
                                    series,
                                    faultFreePeriod,
                                    new Interval(startNanos, nowNanos),
                                    waitedNanos,
                                    List.copyOf(failedAttempts),
                                    call,
                                    ending)));
            longestAttempt =
                    pendingAttempts.stream()
                            .max(Comparator.comparingLong(TimedCall::durationNanos));
            failedAttempts.clear();
            startNanos = nowNanos;
            waitedNanos = 0;
            pausedNanos = 0;
        }
    }
}
