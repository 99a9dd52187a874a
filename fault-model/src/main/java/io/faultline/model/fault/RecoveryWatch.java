package io.faultline.model.fault;

import io.faultline.kernel.Simulation;
import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
    private final BiPredicate<String, String> areReplicas;
    private final Map<Activity, LongSummaryStatistics> baseline = new LinkedHashMap<>();

    // These are looked up, never iterated.
    private final Set<Activity> missing = new HashSet<>();
    private final Set<String> servers = new HashSet<>();
    private final Set<String> startingServers = new HashSet<>();

    private boolean isLearning = true;
    private long settledAt;

    /// @param write one kind of write; empty for any call. The callee may change with a failover
    private record Activity(NodeId caller, Optional<String> write) {}

    RecoveryWatch(long chaosStart, BiPredicate<String, String> areReplicas) {
        this.chaosStart = chaosStart;
        this.areReplicas = areReplicas;
    }

    void start() {
        Simulation.current("an episode").trace().only(PortOpened.class).forEach(this::read);
        Kronos.onObservation(this::read);
    }

    private void read(Trace.Entry entry) {
        switch (entry.what()) {
            case PortOpened _ -> {
                servers.add(entry.actor());
                startingServers.remove(entry.actor());
            }
            case ProgramStarted _ when servers.contains(entry.actor()) ->
                    startingServers.add(entry.actor());
            case CallAnswered it
                    when !it.error() && !areReplicas.test(it.from().name(), it.to().name()) -> {
                recordSuccess(new Activity(it.from(), Optional.empty()), entry.time().nanos());
                if (it.access() == Access.WRITE) {
                    recordSuccess(
                            new Activity(it.from(), Optional.of(it.call())), entry.time().nanos());
                }
            }
            default -> {}
        }
    }

    private void recordSuccess(Activity activity, long time) {
        if (isLearning && time >= chaosStart) {
            baseline.computeIfAbsent(activity, _ -> new LongSummaryStatistics()).accept(time);
        } else if (time >= settledAt) {
            missing.remove(activity);
        }
    }

    /// Keeps the activities of both halves of the time so far. The others may belong to the start.
    void endBaseline(long now) {
        long middle = (chaosStart + now) / 2;
        isLearning = false;
        baseline.values()
                .removeIf(it ->
                        it.getCount() < MIN_REGULAR_CALLS
                                || it.getMin() > middle
                                || it.getMax() < middle);
    }

    void awaitFrom(long faultEnd) {
        settledAt = Math.max(settledAt, faultEnd + SETTLING_NANOS);
        missing.addAll(baseline.keySet());
    }

    boolean hasRecovered(long now) {
        return isLearning || now >= settledAt && missing.isEmpty() && startingServers.isEmpty();
    }
}
