package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.fault.DiskCorruption;
import io.faultline.model.fault.DiskError;
import io.faultline.model.fault.DiskFull;
import io.faultline.model.history.AttemptSeries.Outcome;
import io.faultline.report.diagnosis.Certificate.Fact;
import io.faultline.report.diagnosis.Finding.Certainty;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.FaultPeriod;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Finds a [Metastable] failure of programs: after its trigger has gone, the share of calls that
/// succeed in time stays low for as long as the load lasts.
///
/// The trigger is the last fault, or a peak of load. A system that only waits for a timeout, or
/// works off a backlog, also has low goodput for a while. So the finding is certain only if servers
/// keep responding to callers that have given up, and no less late; or if calls keep timing out for
/// longer than a recovery may take.
public final class GoodputCollapse {

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long MIN_COLLAPSE_NANOS = 10 * NANOS_PER_SECOND;
    private static final long LOAD_WINDOW_NANOS = 5 * NANOS_PER_SECOND;
    private static final long NOTICEABLE_LATENCY_NANOS = NANOS_PER_SECOND / 10;

    /// Goodput below this fraction of the baseline is low.
    private static final double LOW_GOODPUT_FRACTION = 0.8;

    private static final double SIGNIFICANCE_SIGMAS = 3;
    private static final double MAX_EXPECTED_GOODPUT = 0.98;
    private static final double PEAK_LOAD_FACTOR = 1.2;
    private static final double SHRINKING_RATIO = 0.9;
    private static final int MIN_CALLS = 10;
    private static final int MIN_BASELINE_CALLS = 5;
    private static final int FIRST_CALLS = 50;

    /// A success is in time unless it takes this many times the usual latency, and `expect.slo`.
    private static final int SLOW_LATENCY_FACTOR = 10;

    /// After these, a correct system may reject requests until an operator repairs it.
    private static final Set<String> DAMAGING_FAULT_KINDS =
            Set.of(
                    Kind.name(DiskCorruption.class),
                    Kind.name(DiskError.class),
                    Kind.name(DiskFull.class));

    private final ProgramHistory run;
    private final long baselineLatency;
    private final long latencyLimit;
    private final List<TimedCall> calls;

    /// The calls between two invocations, and how many of them succeeded in time.
    ///
    /// @param first the trace index of the first invocation
    /// @param last that of the last
    public record Goodput(int first, int last, int calls, int timely) {

        double timelyFraction() {
            return (double) timely / calls;
        }

        /// By how many standard deviations it lies above a share.
        double deviationsAbove(double expected) {
            double share = Math.clamp(expected, 1 - MAX_EXPECTED_GOODPUT, MAX_EXPECTED_GOODPUT);
            return (timely - share * calls) / Math.sqrt(calls * share * (1 - share));
        }

        @Override
        public String toString() {
            return Quantity.count(timely) + " of " + Quantity.count(calls, "call");
        }
    }

    /// Goodput before a trigger and after it.
    ///
    /// @param limit the latency up to which a success is in time
    /// @param lateResponses how many responses reached callers that had given up, afterwards
    public record Collapse(Goodput before, Goodput after, Duration limit, int lateResponses)
            implements Certificate {

        /// The trace may have further calls in the same periods, which were no load.
        @Override
        public boolean verify(Trace trace) {
            var all = ProgramHistory.requests(ClientHistory.of(trace), Long.MAX_VALUE);
            return before.last < after.first
                    && after.timelyFraction() < LOW_GOODPUT_FRACTION * before.timelyFraction()
                    && countCalls(all, before, true) >= before.timely
                    && countCalls(all, after, false) >= after.calls - after.timely;
        }

        private long countCalls(List<TimedCall> all, Goodput period, boolean areTimely) {
            return all.stream()
                    .filter(it ->
                            period.first <= it.invocationIndex()
                                    && it.invocationIndex() <= period.last)
                    .filter(it -> isTimely(it, limit.toNanos()) == areTimely)
                    .count();
        }

        @Override
        public List<Fact> facts() {
            return List.of(
                    new Fact(before.first, "the baseline begins"),
                    new Fact(before.last, "the baseline ends: " + before + " succeeded in time"),
                    new Fact(after.first, "goodput is low, although the trigger has gone"),
                    new Fact(after.last, "the load ends: " + after + " succeeded in time"));
        }

        @Override
        public List<String> inShort(Trace trace) {
            return List.of(
                    "a success is in time if it takes at most " + Quantity.time(limit.toNanos()),
                    Quantity.count(lateResponses, "response")
                            + " reached callers that had given up");
        }
    }

    GoodputCollapse(ProgramHistory run) {
        this.run = run;
        var load =
                run.calls().stream()
                        .dropWhile(it -> !it.isSuccess())
                        .filter(it -> it.fromNanos() < loadEndNanos(it.client()))
                        .toList();
        baselineLatency =
                median(
                        load.stream()
                                .filter(TimedCall::isSuccess)
                                .limit(FIRST_CALLS)
                                .mapToLong(TimedCall::durationNanos));
        latencyLimit = Math.max(run.sloNanos(), SLOW_LATENCY_FACTOR * baselineLatency);
        calls = conclusiveCalls(load);
    }

    private long loadEndNanos(String client) {
        return Optional.ofNullable(run.setup().loadEndByClient().get(client))
                .map(SimTime::nanos)
                .orElse(Long.MAX_VALUE);
    }

    /// Drops the calls that were cut off early. At the end of the load, it also drops those around
    /// them, of which only the fast ones have an outcome.
    private List<TimedCall> conclusiveCalls(List<TimedCall> load) {
        Predicate<TimedCall> isUndecided =
                it -> it.isUnfinished() && it.durationNanos() <= latencyLimit;
        return load.stream()
                .takeWhile(it ->
                        !isUndecided.test(it)
                                || it.fromNanos() < load.getLast().fromNanos() - latencyLimit)
                .filter(isUndecided.negate())
                .toList();
    }

    private static boolean isTimely(TimedCall call, long limit) {
        return call.isSuccess() && call.durationNanos() <= limit;
    }

    private static long median(LongStream values) {
        var sorted = values.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }

    private Goodput goodput(List<TimedCall> some) {
        return new Goodput(
                some.getFirst().invocationIndex(),
                some.getLast().invocationIndex(),
                some.size(),
                (int) some.stream().filter(it -> isTimely(it, latencyLimit)).count());
    }

    private List<TimedCall> callsSince(long time) {
        return calls.stream().filter(it -> it.fromNanos() >= time).toList();
    }

    ProgramDiagnosis diagnose() {
        if (!run.setup().expectsProgress()
                && !run.setup().namedDiagnoses().contains(new Metastable().name())) {
            return ProgramDiagnosis.unchecked("expect.progress is off");
        }
        var faultsEnd = run.timeline().lastFaultEndNanos();
        if (faultsEnd.isEmpty()) {
            return new ProgramDiagnosis(List.of(), ProgramHistory.FAULT_ONGOING_SCOPE);
        }
        long onset = collapseOnsetNanos();
        var before = calls.stream().filter(it -> it.toNanos() < onset).toList();
        var baseline =
                Optional.of(before)
                        .filter(it -> it.size() >= MIN_BASELINE_CALLS)
                        .map(this::goodput);
        double expected =
                baseline.map(it -> (it.timely + 1.0) / (it.calls + 2)).orElse(MAX_EXPECTED_GOODPUT);
        long from = faultsEnd.getAsLong();
        if (!lowGoodputTail(callsSince(from), expected).isEmpty() && baseline.isPresent()) {
            from = Math.max(from, Math.max(onset, loadPeakEndNanos(onset)));
        }
        var after = callsSince(from);
        if (after.size() < MIN_CALLS) {
            return ProgramDiagnosis.unchecked(
                    from > faultsEnd.getAsLong()
                            ? "the load did not return to its level before the calls began to fail"
                            : "%s followed the last fault, and the check needs %s; let the load last longer"
                                    .formatted(Quantity.count(after.size(), "call"), MIN_CALLS));
        }
        var tail = lowGoodputTail(after, expected);
        var scope =
                from == 0
                        ? DiagnosisScope.WHOLE_RUN
                        : DiagnosisScope.limitedTo(
                                "from the end of the last fault or load peak at "
                                        + new SimTime(from));
        if (tail.isEmpty()) {
            return new ProgramDiagnosis(List.of(), scope);
        }
        return inconclusiveReason(tail, baseline)
                .map(ProgramDiagnosis::unchecked)
                .orElseGet(() -> diagnoseLowTail(baseline.orElseThrow(), tail, onset, scope));
    }

    private Optional<String> inconclusiveReason(List<TimedCall> tail, Optional<Goodput> baseline) {
        if (baseline.isEmpty()) {
            return Optional.of(
                    "goodput is low at the end, but fewer than %s calls precede the trigger to give a baseline"
                            .formatted(MIN_BASELINE_CALLS));
        }
        return run.timeline().hosts().stream()
                .filter(run.timeline()::hasListened)
                .filter(host ->
                        run.timeline().lives(host).getLast().to()
                                < tail.get(tail.size() / 2).fromNanos())
                .findFirst()
                .map(host ->
                        host
                                + " has exited and was not restarted, which may explain the failed"
                                + " calls");
    }

    /// The first fault, or the first call after which half of the next ones fail.
    private long collapseOnsetNanos() {
        long fault =
                run.timeline().faults().stream()
                        .mapToLong(FaultPeriod::from)
                        .min()
                        .orElse(Long.MAX_VALUE);
        for (int i = 0; i + MIN_CALLS <= calls.size() && calls.get(i).fromNanos() < fault; i++) {
            if (!isTimely(calls.get(i), latencyLimit)
                    && goodput(calls.subList(i, i + MIN_CALLS)).timely <= MIN_CALLS / 2) {
                return Math.min(fault, calls.get(i).toNanos());
            }
        }
        return fault;
    }

    /// When clients last began more calls than they usually did before a time. With faults, only a
    /// declared schedule counts: other clients may report each retry as a call.
    private long loadPeakEndNanos(long onset) {
        if (!run.timeline().faults().isEmpty() && !run.setup().hasLoadSchedule()) {
            return 0;
        }
        long start = calls.getFirst().fromNanos();
        var counts =
                new long[(int) ((calls.getLast().fromNanos() - start) / LOAD_WINDOW_NANOS) + 1];
        calls.forEach(it -> counts[(int) ((it.fromNanos() - start) / LOAD_WINDOW_NANOS)]++);
        int windows = Math.clamp((onset - start) / LOAD_WINDOW_NANOS, 1, counts.length);
        long usual = Arrays.stream(counts, 0, windows).sorted().toArray()[(windows - 1) / 2];
        for (int i = counts.length - 1; i >= 0; i--) {
            if (counts[i] > PEAK_LOAD_FACTOR * usual + SIGNIFICANCE_SIGMAS * Math.sqrt(usual)) {
                return start + (i + 1) * LOAD_WINDOW_NANOS;
            }
        }
        return 0;
    }

    /// The last calls, if significantly few of them succeed and the very last ones do no better.
    private List<TimedCall> lowGoodputTail(List<TimedCall> after, double expected) {
        int first = after.size();
        double deficit = 0;
        double largest = 0;
        for (int i = after.size() - 1; i >= 0; i--) {
            deficit +=
                    LOW_GOODPUT_FRACTION * expected
                            - (isTimely(after.get(i), latencyLimit) ? 1 : 0);
            if (deficit > largest) {
                largest = deficit;
                first = i;
            }
        }
        var tail = after.subList(first, after.size());
        return tail.size() < MIN_BASELINE_CALLS
                        || goodput(tail).deviationsAbove(expected) > -SIGNIFICANCE_SIGMAS
                        || hasRecovered(tail, expected)
                ? List.of()
                : tail;
    }

    private boolean hasRecovered(List<TimedCall> tail, double expected) {
        double share = goodput(tail).timelyFraction();
        int timely = 0;
        for (int count = 1; count < tail.size(); count++) {
            timely += isTimely(tail.get(tail.size() - count), latencyLimit) ? 1 : 0;
            var last = new Goodput(0, 0, count, timely);
            if (count >= MIN_CALLS
                    && last.timelyFraction() >= (1 + LOW_GOODPUT_FRACTION) / 2 * expected
                    && last.deviationsAbove(share) >= SIGNIFICANCE_SIGMAS) {
                return true;
            }
        }
        return false;
    }

    private ProgramDiagnosis diagnoseLowTail(
            Goodput baseline, List<TimedCall> tail, long onset, DiagnosisScope scope) {
        long from = tail.getFirst().fromNanos();
        long to = tail.getLast().fromNanos();
        var abandoned =
                run.attempts(it -> !it.isAmongReplicas()).stream()
                        .filter(it ->
                                it.outcome() == Outcome.ABANDONED
                                        && from <= it.sentAt()
                                        && it.sentAt() <= to)
                        .toList();
        var lateness =
                abandoned.stream()
                        .filter(it -> it.lateResponseAt().isPresent())
                        .map(it -> it.lateResponseAt().getAsLong() - it.sentAt())
                        .toList();
        long needed =
                lateness.size() >= MIN_CALLS ? MIN_COLLAPSE_NANOS : recoveryAllowanceNanos(onset);
        if (to - from < needed) {
            return ProgramDiagnosis.unchecked(
                    "goodput was low for the last %s of the load, but a recovery may take %s; let the load last longer"
                            .formatted(Quantity.time(to - from), Quantity.time(needed)));
        }
        var doubt = reasonForDoubt(tail, abandoned.size(), lateness);
        var after = goodput(tail);
        var finding =
                new Finding(
                        new Metastable().name(),
                        "",
                        doubt.isEmpty() ? Certainty.FOUND : Certainty.SUSPECTED,
                        new SimTime(from),
                        new SimTime(to),
                        after.first,
                        "goodput stayed low for %s after its trigger had gone: %s succeeded in time, against %s before%s%s"
                                .formatted(
                                        Quantity.time(to - from),
                                        after,
                                        Quantity.share(baseline.timelyFraction()),
                                        lateness.isEmpty()
                                                ? ""
                                                : ", and "
                                                        + Quantity.count(
                                                                lateness.size(), "response")
                                                        + " came too late",
                                        doubt.map(it -> "; but " + it).orElse("")),
                        new Collapse(
                                baseline, after, Duration.ofNanos(latencyLimit), lateness.size()));
        return new ProgramDiagnosis(List.of(finding), scope);
    }

    /// With exponential backoff, a retry may come as long after an outage as the outage lasted.
    private long recoveryAllowanceNanos(long onset) {
        long outage = Math.max(0, run.timeline().lastFaultEndNanos().orElseThrow() - onset);
        return Math.max(
                run.recoveryBoundNanos(),
                run.setup().recoveryBound().isPresent()
                        ? MIN_COLLAPSE_NANOS
                        : outage + MIN_COLLAPSE_NANOS);
    }

    /// Why low goodput may have another cause, or may end by itself.
    ///
    /// @param lateness the latencies of the late responses, in the order of their requests
    private Optional<String> reasonForDoubt(
            List<TimedCall> tail, int abandoned, List<Long> lateness) {
        int third = tail.size() / 3;
        var last = goodput(tail.subList(tail.size() - third, tail.size()));
        if (isLatenessShrinking(lateness)
                || last.deviationsAbove(goodput(tail.subList(0, 2 * third)).timelyFraction())
                        >= 2 * SIGNIFICANCE_SIGMAS) {
            return Optional.of("the system is catching up, so let the load last longer");
        }
        return Optional.of("nothing shows overload: calls fail fast, or storage was damaged")
                .filter(_ -> lateness.size() < MIN_CALLS && !showsOverload(tail, abandoned));
    }

    private boolean showsOverload(List<TimedCall> tail, int abandoned) {
        var failed = tail.stream().filter(it -> !isTimely(it, latencyLimit)).toList();
        long slow =
                failed.stream()
                        .filter(it ->
                                it.durationNanos()
                                        >= Math.max(NOTICEABLE_LATENCY_NANOS, 2 * baselineLatency))
                        .count();
        return (abandoned >= MIN_CALLS || slow * MIN_CALLS >= failed.size())
                && run.timeline().faults().stream()
                        .map(FaultPeriod::kind)
                        .noneMatch(DAMAGING_FAULT_KINDS::contains);
    }

    private static boolean isLatenessShrinking(List<Long> lateness) {
        int third = lateness.size() / 3;
        var medians =
                IntStream.range(0, 3)
                        .mapToLong(it ->
                                median(
                                        lateness.stream()
                                                .skip((long) it * third)
                                                .limit(third)
                                                .mapToLong(Long::longValue)))
                        .toArray();
        return lateness.size() >= MIN_CALLS
                && medians[2] < SHRINKING_RATIO * Math.max(medians[0], medians[1]);
    }
}
