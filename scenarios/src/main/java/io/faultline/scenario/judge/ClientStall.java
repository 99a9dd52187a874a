package io.faultline.scenario.judge;

import io.faultline.scenario.judge.CallSeries.Attempt;
import io.faultline.scenario.judge.CallSeries.Ending;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/// A period in which a client waited for a response although no fault was active. The liveness
/// check ([ClientProgressCheck]) compares it with a bound. It is usually one call, but may span
/// retries.
///
/// @param period the enclosing fault-free period
/// @param span from the first call to the response, or to when the client last waited
/// @param waited the part of the span that counts: calls, and the pauses before calls that failed
/// @param failed the calls that failed in this time
/// @param longest the call that was pending for the longest time
/// @param ending the response that ended the wait; [Ending#UNKNOWN] if none came in the period
record ClientStall(
        CallSeries series,
        Interval period,
        Interval span,
        long waited,
        List<Attempt> failed,
        Attempt longest,
        Ending ending) {

    /// A shorter wait at the end of a run is ignored.
    static final long NOTICEABLE = Duration.ofSeconds(1).toNanos();

    /// The waits of a series, in order of time.
    ///
    /// @param periods disjoint and in order of time
    /// @param longestPause how much of a pause between two failed calls counts; the client was idle
    ///   for the rest
    static List<ClientStall> in(CallSeries series, List<Interval> periods, long longestPause) {
        var stalls = new ArrayList<ClientStall>();
        var later = new ArrayDeque<>(series.attempts());
        var current = new ArrayList<Attempt>();
        for (var period : periods) {
            while (!later.isEmpty() && later.peek().from() <= period.to()) {
                current.add(later.remove());
            }
            current.removeIf(it -> it.to() < period.from());
            var events = new ArrayList<Event>();
            for (var attempt : current) {
                events.add(new Event(Math.max(attempt.from(), period.from()), attempt, true));
                events.add(new Event(Math.min(attempt.to(), period.to()), attempt, false));
            }
            events.sort(Comparator.comparingLong(Event::time));
            var stopwatch = new Stopwatch(series, period, longestPause);
            events.forEach(stopwatch::read);
            stopwatch.stop(Ending.UNKNOWN);
            stalls.addAll(stopwatch.stalls);
        }
        return stalls;
    }

    Optional<Attempt> lastFailure() {
        return failed.isEmpty() ? Optional.empty() : Optional.of(failed.getLast());
    }

    private record Event(long time, Attempt attempt, boolean isInvocation) {}

    private static final class Stopwatch {

        private final CallSeries series;
        private final Interval period;
        private final long longestPause;
        private final List<ClientStall> stalls = new ArrayList<>();
        private final SequencedSet<Attempt> pending = new LinkedHashSet<>();
        private final List<Attempt> failed = new ArrayList<>();
        private Optional<Attempt> longest = Optional.empty(); // empty between waits
        private long since;
        private long now;
        private long waited;

        /// Counts only once a later call fails: the service may have recovered during the pause.
        private long paused;

        Stopwatch(CallSeries series, Interval period, long longestPause) {
            this.series = series;
            this.period = period;
            this.longestPause = longestPause;
        }

        void read(Event event) {
            var attempt = event.attempt;
            if (longest.isEmpty()) {
                since = event.time;
            } else if (pending.isEmpty()) {
                paused += Math.min(event.time - now, longestPause);
            } else {
                waited += event.time - now;
            }
            now = event.time;
            if (event.isInvocation) {
                pending.add(attempt);
                longest = longest.filter(it -> it.length() >= attempt.length());
                longest = longest.or(() -> Optional.of(attempt));
                return;
            }
            pending.remove(attempt);
            var ending = attempt.to() > period.to() ? Ending.UNKNOWN : attempt.ending();
            if (ending.isResponse()) {
                stop(ending);
            } else if (ending == Ending.FAILED) {
                failed.add(attempt);
                waited += paused;
                paused = 0;
            }
        }

        void stop(Ending ending) {
            longest.ifPresent(call ->
                    stalls.add(
                            new ClientStall(
                                    series,
                                    period,
                                    new Interval(since, now),
                                    waited,
                                    List.copyOf(failed),
                                    call,
                                    ending)));
            longest = pending.stream().max(Comparator.comparingLong(Attempt::length));
            failed.clear();
            since = now;
            waited = 0;
            paused = 0;
        }
    }
}
