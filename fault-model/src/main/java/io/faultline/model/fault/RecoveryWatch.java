package io.faultline.model.fault;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.fault.IncompleteRecovery.Activity;
import io.faultline.model.history.BrokerMessage;
import io.faultline.model.history.DueRedeliveries;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.CallObserved.CallSent;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/// Tells whether programs work again after a fault: restarted servers listen, and the calls that
/// were regular before the first episode succeed. It only delays episodes, and decides no verdict.
final class RecoveryWatch {
    /// A call that succeeds this soon after a fault may have begun before it.
    private static final long SETTLING_NANOS = Duration.ofMillis(200).toNanos();

    private static final int MIN_REGULAR_CALLS = 3;

    private final long chaosStart;
    private final boolean awaitsGuesses;
    private final BiPredicate<String, String> areReplicas;
    private final Map<Activity, LongSummaryStatistics> baseline = new LinkedHashMap<>();

    /// Like `baseline`, but from the start of the run, for activities that are too rare for it.
    private final Map<Activity, LongSummaryStatistics> periodic = new LinkedHashMap<>();

    private final Set<Activity> awaited = new LinkedHashSet<>();
    private final Set<Activity> missing = new LinkedHashSet<>();
    private final Set<String> servers = new LinkedHashSet<>();
    private final Set<String> startingServers = new LinkedHashSet<>();

    private Optional<CallObserved> latestCall = Optional.empty();

    /// The previous entry, if it is a request. Only then does it have its annotation.
    private Optional<Trace.Entry> previousRequest = Optional.empty();

    private boolean isLearning = true;
    private long settledAt;

    /// @param awaitsGuesses whether it also waits for the deliveries that are only guessed
    RecoveryWatch(long chaosStart, BiPredicate<String, String> areReplicas, boolean awaitsGuesses) {
        this.awaitsGuesses = awaitsGuesses;
        this.chaosStart = chaosStart;
        this.areReplicas = areReplicas;
    }

    void start() {
        Simulation.current("an episode").trace().forEach(this::read);
        Kronos.onObservation(this::read);
    }

    private void read(Trace.Entry entry) {
        previousRequest.filter(RecoveryWatch::hasNoReply).ifPresent(this::recordSuccess);
        previousRequest = entry.what() instanceof CallSent ? Optional.of(entry) : Optional.empty();
        if (entry.what() instanceof CallObserved it) {
            latestCall = Optional.of(it);
        }
        switch (entry.what()) {
            case PortOpened _ -> {
                servers.add(entry.actor());
                startingServers.remove(entry.actor());
            }
            case ProgramStarted _ when servers.contains(entry.actor()) ->
                    startingServers.add(entry.actor());
            case CallAnswered it when !it.error() -> recordSuccess(entry);
            default -> {}
        }
    }

    /// Such a message to or from a broker has succeeded once it is sent.
    private static boolean hasNoReply(Trace.Entry request) {
        var trace = Simulation.current("an episode").trace();
        return Annotation.at(trace, request.index(), BrokerMessage.class)
                .filter(it -> !it.hasReply())
                .isPresent();
    }

    private void recordSuccess(Trace.Entry entry) {
        var call = (CallObserved) entry.what();
        if (areReplicas.test(call.from().name(), call.to().name())) {
            return;
        }
        recordSuccess(new Activity(call.from(), Optional.empty()), entry.time().nanos());
        if (call.access() == Access.WRITE) {
            recordSuccess(
                    new Activity(call.from(), Optional.of(call.call())), entry.time().nanos());
        }
    }

    private void recordSuccess(Activity activity, long time) {
        if (isLearning) {
            periodic.computeIfAbsent(activity, _ -> new LongSummaryStatistics()).accept(time);
            if (time >= chaosStart) {
                baseline.computeIfAbsent(activity, _ -> new LongSummaryStatistics()).accept(time);
            }
        } else if (time >= settledAt) {
            missing.remove(activity);
            if (!baseline.containsKey(activity) && !periodic.containsKey(activity)) {
                // A replica has taken over, as after an election.
                missing.removeIf(it ->
                        it.write().equals(activity.write())
                                && areReplicas.test(it.caller().name(), activity.caller().name()));
            }
        }
    }

    /// To wait for every rare write would leave time for few episodes. So one is awaited only if it
    /// is the trigger, or if no frequent write shows that its caller works.
    void beginEpisode(long now) {
        if (isLearning) {
            endBaseline(now);
        }
        var trigger = latestCall.map(it -> new Activity(it.from(), Optional.of(it.call())));
        var writers =
                baseline.keySet().stream()
                        .filter(it -> it.write().isPresent())
                        .map(Activity::caller)
                        .toList();
        awaited.clear();
        awaited.addAll(baseline.keySet());
        periodic.keySet().stream()
                .filter(it -> trigger.equals(Optional.of(it)) || !writers.contains(it.caller()))
                .forEach(awaited::add);
    }

    /// Keeps the activities of both halves of the time so far. The others may belong to the start.
    private void endBaseline(long now) {
        long middle = (chaosStart + now) / 2;
        isLearning = false;
        baseline.values()
                .removeIf(it ->
                        it.getCount() < MIN_REGULAR_CALLS
                                || it.getMin() > middle
                                || it.getMax() < middle);
        periodic.entrySet()
                .removeIf(it -> it.getKey().write().isEmpty() || !isPeriodic(it.getValue(), now));
    }

    /// Whether it has recurred over a long time, and its next occurrence is not overdue.
    private boolean isPeriodic(LongSummaryStatistics times, long now) {
        long span = times.getMax() - times.getMin();
        return times.getCount() >= MIN_REGULAR_CALLS
                && span >= now - chaosStart
                && now - times.getMax() <= 2 * span / times.getCount();
    }

    void awaitFrom(long faultEnd) {
        settledAt = Math.max(settledAt, faultEnd + SETTLING_NANOS);
        missing.addAll(awaited);
    }

    boolean hasRecovered(long now) {
        return isLearning
                || now >= settledAt
                        && missing.isEmpty()
                        && startingServers.isEmpty()
                        && dueRedeliveries().isEmpty()
                        && (!awaitsGuesses
                                || now >= settledAt + DueRedeliveries.MAX_GUESSED_NANOS
                                || possibleRedeliveries().isEmpty());
    }

    /// Without the guessed ones.
    List<CallObserved> dueRedeliveries() {
        return possibleRedeliveries().stream().filter(it -> !DueRedeliveries.isGuess(it)).toList();
    }

    private List<CallObserved> possibleRedeliveries() {
        return DueRedeliveries.in(
                Simulation.current("an episode").trace(), settledAt, Kronos.currentTime());
    }

    long settledAt() {
        return settledAt;
    }

    IncompleteRecovery remainder(int episode) {
        return new IncompleteRecovery(
                episode, List.copyOf(missing), List.copyOf(startingServers), dueRedeliveries());
    }

    /// The mean interval of the rarest write that the current episode awaits; 0 if all are
    /// frequent.
    long longestPeriod() {
        return awaited.stream()
                .filter(it -> !baseline.containsKey(it))
                .map(periodic::get)
                .mapToLong(it -> (it.getMax() - it.getMin()) / (it.getCount() - 1))
                .max()
                .orElse(0);
    }
}
