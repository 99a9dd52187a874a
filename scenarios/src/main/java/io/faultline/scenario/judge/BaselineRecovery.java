package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.report.baseline.Baseline;
import io.faultline.report.baseline.Degradation;
import io.faultline.report.diagnosis.Awaiting;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Interval;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.Clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The part of the progress check that compares clients with their [Baseline]: at the end of a run,
/// no more of their calls may fail or be slow than before the first fault, or than at the start.
final class BaselineRecovery {

    /// The shortest degradation that is reported, and the idle timeout of a client.
    private static final long NOTICEABLE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final double HIGHER_LOAD_FACTOR = 1.2;

    /// The first calls of a chain succeed while its queues fill, and end before the first timeout.
    private static final long START_NANOS = Duration.ofSeconds(1).toNanos();

    /// Fewer successes before the first bad call may be chance.
    private static final int START_CALLS = 10;

    private final RunTimeline timeline;
    private final Map<String, DeclaredLoad> declared;

    /// The declared clients, and the programs that are clients. Their load ends with chaos, unless
    /// the run asks for more.
    private final Set<String> clients;

    private final List<TimedCall> requests;
    private final Refusals refusals;
    private final List<Interval> faultFreePeriods;
    private final boolean hasTrigger;
    private final ToLongFunction<Degradation> allowedNanos;
    private final List<Degradation> degradations = new ArrayList<>();

    /// Those of chains that never had a healthy period. Never iterated.
    private final Set<Degradation> fromTheStart =
            Collections.newSetFromMap(new IdentityHashMap<>());

    /// @param allowedNanos for how long a degradation may outlast the last fault
    /// @param mayAlwaysFail whether a share of calls like this one may fail in a healthy system
    BaselineRecovery(
            Scenario scenario,
            RunTimeline timeline,
            List<TimedCall> calls,
            Disruptions disruptions,
            ToLongFunction<Degradation> allowedNanos,
            Predicate<TimedCall> mayAlwaysFail) {
        this.timeline = timeline;
        this.allowedNanos = allowedNanos;
        declared = DeclaredLoad.in(scenario);
        clients = scenario.clients().map(Clients::hosts).orElse(Set.of());
        faultFreePeriods = disruptions.watchedPeriods();
        hasTrigger = disruptions.firstFaultTime() < lastPeriod().to();
        boolean hasEntities = scenario.entities().isPresent();
        // Entities make no final reads.
        long finalReads = hasEntities ? Long.MAX_VALUE : scenario.phases().parts().verify().nanos();
        requests =
                calls.stream()
                        .filter(it -> it.isRequest() && !it.isUnfinished())
                        .filter(it ->
                                !declared.containsKey(it.client()) || it.toNanos() <= finalReads)
                        .sorted(Comparator.comparingLong(TimedCall::toNanos))
                        .toList();
        refusals = new Refusals(requests, mayAlwaysFail);
        var byOperation =
                requests.stream()
                        .collect(
                                Collectors.groupingBy(
                                        it -> List.of(it.client(), it.call().kind()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        long slo = scenario.expect().slo().toNanos();
        boolean boundsErrors = ThresholdCheck.boundsErrors(scenario);
        for (var series : byOperation.values()) {
            if (series.stream().noneMatch(TimedCall::isSuccess)) {
                continue;
            }
            if (sample(series).stream().filter(it -> Baseline.mayBeBad(it, slo)).count()
                    < Degradation.MIN_BAD_CALLS) {
                continue;
            }
            // A failure may have begun before the first fault, or without one.
            long firstFault = disruptions.firstFaultTime();
            // A chain needs no warm-up, so its failures during one are no baseline.
            boolean isOfChain = hasEntities && declared.containsKey(series.getFirst().client());
            long start = isOfChain ? 0 : disruptions.watchedSince();
            var found =
                    Stream.of(
                            degradation(series, new Baseline(series, firstFault, slo)),
                            degradation(series, Baseline.countingRefusals(series, firstFault, slo)),
                            degradation(series, new Baseline(series, start, slo)),
                            degradation(series, Baseline.countingRefusals(series, start, slo))
                                    .filter(Degradation::isSignificant));
            Predicate<Degradation> hasAlwaysFailed =
                    it ->
                            isOfChain
                                    && it.baseline().countBad(it.baseline().calls()) == 0
                                    && failsFromStart(series, it.baseline(), firstFault);
            found.flatMap(Optional::stream)
                    .filter(it ->
                            it.isSignificant()
                                    || !boundsErrors
                                            && !it.badCalls().stream().allMatch(mayAlwaysFail))
                    // A threshold judges the errors that a chain has always had.
                    .filter(it ->
                            !boundsErrors
                                    || !hasAlwaysFailed.test(it)
                                    || it.badCalls().stream().anyMatch(TimedCall::isSuccess))
                    .findFirst()
                    .ifPresent(it -> {
                        degradations.add(it);
                        boolean isEarly =
                                it.span().from() - series.getFirst().fromNanos() < START_NANOS;
                        if (hasAlwaysFailed.test(it) || isOfChain && !hasTrigger && isEarly) {
                            fromTheStart.add(it);
                        }
                    });
        }
    }

    /// Whether one of the first calls to begin was bad, before any fault.
    private static boolean failsFromStart(
            List<TimedCall> series, Baseline baseline, long firstFault) {
        var byStart =
                series.stream().sorted(Comparator.comparingLong(TimedCall::fromNanos)).toList();
        long start = byStart.getFirst().fromNanos();
        return IntStream.range(0, byStart.size())
                .takeWhile(i -> i < START_CALLS || byStart.get(i).fromNanos() - start < START_NANOS)
                .mapToObj(byStart::get)
                .anyMatch(it -> it.toNanos() < firstFault && baseline.isBad(it));
    }

    private Optional<Degradation> degradation(List<TimedCall> series, Baseline baseline) {
        return Degradation.in(sample(series), baseline, lastPeriod().from())
                .filter(it -> isOpenLoop(it.client()) || isPartial(it))
                .filter(it -> !baseline.countsRefusals() || refusals.areUnusual(it));
    }

    private Interval lastPeriod() {
        return faultFreePeriods.getLast();
    }

    private boolean isOpenLoop(String client) {
        return declared.containsKey(client) && declared.get(client).isOpenLoop();
    }

    /// Other clients go on trying by themselves, so a total outage is a [ClientStall].
    private static boolean isPartial(Degradation degradation) {
        long lastBad = degradation.badCalls().getLast().toNanos();
        return degradation.calls().stream()
                        .filter(it -> it.isSuccess() && it.toNanos() < lastBad)
                        .count()
                > 1;
    }

    /// The calls after the last fault. Sessions stop with chaos and make few of those, so their
    /// calls between the faults count too.
    private List<TimedCall> sample(List<TimedCall> series) {
        var client = series.getFirst().client();
        if (!clients.contains(client) || isOpenLoop(client)) {
            return callsIn(lastPeriod(), series).toList();
        }
        return faultFreePeriods.stream()
                .flatMap(period ->
                        callsIn(period, series)
                                .dropWhile(
                                        it -> !it.isSuccess() || isAnyHostStarting(it.fromNanos())))
                .toList();
    }

    private static Stream<TimedCall> callsIn(Interval period, List<TimedCall> calls) {
        return calls.stream()
                .filter(it -> period.from() <= it.fromNanos() && it.toNanos() <= period.to());
    }

    private boolean isAnyHostStarting(long time) {
        return timeline.hosts().stream()
                .anyMatch(it ->
                        timeline.hasStarted(it, time)
                                && !timeline.isUp(it, time)
                                && timeline.nextUpTime(it, time) != RunTimeline.NEVER);
    }

    /// When it was first seen with no fault to come.
    private long since(Degradation degradation) {
        return Math.max(lastPeriod().from(), degradation.span().from());
    }

    private boolean isOverdue(Degradation degradation) {
        long due = since(degradation) + allowedNanos.applyAsLong(degradation);
        return degradation.badCalls().stream().filter(it -> it.toNanos() > due).count()
                >= Degradation.MIN_BAD_CALLS;
    }

    /// Whether some client makes more calls than during the baseline. A program's failed calls do
    /// not count, because it may repeat them at once.
    private boolean hasLoadRisen(Degradation degradation) {
        var baseline = degradation.baseline().calls();
        if (baseline.isEmpty()) {
            return false;
        }
        var before = new Interval(baseline.getFirst().fromNanos(), baseline.getLast().toNanos());
        var after =
                new Interval(
                        (since(degradation) + degradation.span().to()) / 2,
                        degradation.span().to());
        var variable =
                requests.stream()
                        .filter(it ->
                                declared.containsKey(it.client())
                                        ? declared.get(it.client()).varies()
                                        : it.isSuccess())
                        .toList();
        double expected =
                (double) countEnded(variable, before)
                        * Math.max(0, after.length())
                        / Math.max(1, before.length());
        return countEnded(variable, after)
                > HIGHER_LOAD_FACTOR * expected + 3 * Math.sqrt(expected + 1);
    }

    private static long countEnded(List<TimedCall> calls, Interval period) {
        return calls.stream()
                .filter(it -> period.from() <= it.toNanos() && it.toNanos() <= period.to())
                .count();
    }

    /// Why a degradation is no violation, with a remedy; empty if it is one.
    private Optional<String> doubt(Degradation degradation) {
        if (hasLoadRisen(degradation)) {
            return Optional.of(
                    "the load is higher than before; let it return to its first rate, or set"
                            + " expect.progress: off");
        }
        if (degradation.isImproving()) {
            return Optional.of("the system is catching up; let the load last longer");
        }
        if (!isOverdue(degradation)) {
            return Optional.of(
                    "a recovery may take %s; let the load last longer"
                            .formatted(Quantity.time(allowedNanos.applyAsLong(degradation))));
        }
        if (degradation.baseline().countsRefusals()) {
            return Optional.of(
                    Refusals.lacksBaseline(degradation)
                            ? "too few calls came before that to tell how often they conflict;"
                                  + " start the faults later or, if such refusals are normal, set a"
                                  + " threshold on error.rate"
                            : "a refusal may be correct; if it is, set expect.progress: off");
        }
        if (!hasTrigger && degradation.badCalls().stream().allMatch(TimedCall::isSuccess)) {
            return Optional.of("latency may grow with the data; if it does, raise expect.slo");
        }
        if (degradation.isSignificant()) {
            return Optional.empty();
        }
        if (fromTheStart.contains(degradation)) {
            return Optional.of(
                    "such errors may be normal; if they are, set a threshold on error.rate");
        }
        return Optional.of(
                "too few calls succeeded before that to compare; lengthen phases.warmup or, if such"
                        + " errors are normal, set a threshold on error.rate");
    }

    /// The degradations that have lasted long enough to count as an outage.
    List<Degradation> lasting() {
        return degradations.stream()
                .filter(it -> it.badCalls().getLast().toNanos() - since(it) >= NOTICEABLE_NANOS)
                .toList();
    }

    Set<Awaiting> awaiting() {
        return degradations.stream()
                .filter(it -> !hasLoadRisen(it) && (!isOverdue(it) || it.isImproving()))
                .map(this::awaiting)
                .collect(Collectors.toSet());
    }

    private Awaiting awaiting(Degradation degradation) {
        if (clients.contains(degradation.client())) {
            return Awaiting.LOAD;
        }
        long end = lastPeriod().to();
        return timeline.isUp(degradation.client(), end)
                        && end - degradation.span().to() < NOTICEABLE_NANOS
                ? Awaiting.TIME
                : Awaiting.NOTHING;
    }

    /// The worst result; empty without a degradation.
    Optional<Judgement> judge() {
        return degradations.stream()
                .map(this::judge)
                .min(Comparator.comparing(it -> it.answer() != Answer.VIOLATED));
    }

    /// Without a fault, the baseline is the whole run, of which only a part came before.
    private static String comparison(Degradation degradation) {
        var baseline = degradation.baseline();
        long onset = degradation.calls().getFirst().toNanos();
        var before = baseline.calls().stream().filter(it -> it.toNanos() < onset).toList();
        return ", against %s of %s before"
                .formatted(
                        Quantity.count(baseline.countBad(before)), Quantity.count(before.size()));
    }

    private Judgement judge(Degradation degradation) {
        var baseline = degradation.baseline();
        var bad = degradation.badCalls();
        var noun = bad.getFirst().isWrite() ? "write" : CallSeries.READ_NOUN;
        var symptom =
                (baseline.countsRefusals() ? "were refused" : "failed")
                        + (bad.stream().anyMatch(TimedCall::isSuccess) ? " or were slow" : "");
        var doubt = doubt(degradation);
        boolean isFromStart = fromTheStart.contains(degradation);
        var summary =
                "%s %s: %s of %s %s"
                        .formatted(
                                degradation.client(),
                                isFromStart ? "had errors from the start" : "did not recover",
                                Quantity.count(bad.size()),
                                Quantity.count(degradation.calls().size(), noun),
                                symptom);
        var finding =
                "%s from %s to %s, with no fault active%s; %s"
                        .formatted(
                                summary,
                                new SimTime(degradation.span().from()),
                                new SimTime(degradation.span().to()),
                                isFromStart ? "" : comparison(degradation),
                                doubt.map("but "::concat)
                                        .orElse(
                                                isFromStart
                                                        ? "check timeouts and capacity or, if such"
                                                                + " errors are normal, set a"
                                                                + " threshold on error.rate"
                                                        : "if that is correct, set expect.progress:"
                                                                + " off"));
        return new Judgement(
                        CheckKind.CLIENT_PROGRESS.idWithoutKey(),
                        Concern.LIVENESS,
                        doubt.isEmpty() ? Answer.VIOLATED : Answer.INCONCLUSIVE,
                        Quantity.inMilliseconds(finding),
                        OptionalInt.of(bad.getLast().call().endIndex().orElseThrow()))
                .withSummary(summary)
                .about(List.of(degradation.client()));
    }
}
