package io.faultline.report.diagnosis;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.RecordCopier;
import io.faultline.model.fault.ConnectionReset;
import io.faultline.model.fault.FaultedHosts;
import io.faultline.model.fault.Restart;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramHealthy;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.model.runtime.RequestedExit;
import io.faultline.model.runtime.health.HealthRestart;
import io.faultline.report.course.InjectionId;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// When each program of a run started, became ready, was paused and ended, and when faults were
/// active. All times are nanoseconds.
public final class HostLifecycles {

    /// These faults are instantaneous, even if the scenario gives them no end.
    public static final Set<String> INSTANTANEOUS_FAULTS =
            Set.of(Kind.name(Restart.class), Kind.name(ConnectionReset.class));

    static final long NEVER = Long.MAX_VALUE;

    private final SortedMap<String, List<Life>> lives = new TreeMap<>();
    private final Map<String, NavigableMap<Long, Boolean>> haltChangesByHost =
            new HashMap<>(); // never iterated
    private final Map<InjectionId, FaultPeriod> faults = new LinkedHashMap<>();
    private final NavigableSet<Long> changeTimes = new TreeSet<>();
    private final Set<String> haltedHosts = new HashSet<>();
    private long lastHostReturnTime;

    /// Why a program ended.
    enum Ending {
        RUNNING,
        /// A fault crashed, killed or stopped it.
        FAULT,
        /// It exited with code 0.
        FINISHED,
        /// It exited with an error.
        FAILED,
        /// It was stopped because of its health check.
        UNHEALTHY
    }

    /// One execution of a program.
    ///
    /// @param listening when it first opened a port; [#NEVER] if it did not, as for the next two
    /// @param healthy when its health check first passed
    /// @param exit the trace index of its end; -1 while it runs
    record Life(
            String host,
            long from,
            long listening,
            long healthy,
            long to,
            int exit,
            Ending ending) {

        boolean hasListened() {
            return listening != NEVER;
        }
    }

    /// One injection of a fault that took effect.
    ///
    /// @param to [Long#MAX_VALUE] if it never ended
    /// @param hosts those that it hit; empty for a fault of the network
    public record FaultPeriod(int entry, String kind, long from, long to, List<String> hosts) {

        public boolean isActive(long time) {
            return from <= time && time < to;
        }
    }

    public HostLifecycles(Trace trace) {
        var requested = RequestedExit.in(trace);
        var unhealthy = HealthRestart.in(trace);
        var hit = new HashMap<Integer, List<String>>(); // looked up, never iterated
        Annotation.in(trace, FaultedHosts.class)
                .forEach(it -> hit.put(it.entry().index(), it.value().hosts()));
        for (var entry :
                trace.only(
                        ProgramStarted.class,
                        ProgramExited.class,
                        ProgramHealthy.class,
                        PortOpened.class,
                        NodeCrashed.class,
                        NodeStopped.class,
                        NodeRestarted.class,
                        NodePaused.class,
                        NodeResumed.class,
                        FaultInjected.class,
                        FaultHealed.class)) {
            changeTimes.add(entry.time().nanos());
            switch (entry.what()) {
                case ProgramExited _ when requested.contains(entry.index()) ->
                        endCurrentLife(entry.actor(), entry, Ending.FAULT);
                case ProgramExited _ when unhealthy.containsKey(entry.index()) ->
                        endCurrentLife(entry.actor(), entry, Ending.UNHEALTHY);
                case ProgramObserved _ -> readProgramEvent(entry);
                case FaultInjected it ->
                        recordInjection(it, entry, hit.getOrDefault(entry.index(), List.of()));
                case FaultHealed it ->
                        faults.computeIfPresent(
                                InjectionId.of(it),
                                (_, fault) -> RecordCopier.in(fault, "to", entry.time().nanos()));
                default -> readNodeEvent(entry);
            }
        }
        faults.keySet()
                .retainAll(
                        trace.all(FaultTookEffect.class)
                                .map(InjectionId::of)
                                .collect(Collectors.toSet()));
    }

    private void recordInjection(FaultInjected fault, Trace.Entry entry, List<String> hosts) {
        long now = entry.time().nanos();
        faults.put(
                InjectionId.of(fault),
                new FaultPeriod(
                        entry.index(),
                        fault.kind(),
                        now,
                        INSTANTANEOUS_FAULTS.contains(fault.kind()) ? now : NEVER,
                        hosts));
    }

    private void readProgramEvent(Trace.Entry entry) {
        var host = entry.actor();
        long now = entry.time().nanos();
        switch (entry.what()) {
            case ProgramStarted _ ->
                    lives.computeIfAbsent(host, _ -> new ArrayList<>())
                            .add(new Life(host, now, NEVER, NEVER, NEVER, -1, Ending.RUNNING));
            case ProgramExited(int code) ->
                    endCurrentLife(host, entry, code == 0 ? Ending.FINISHED : Ending.FAILED);
            case PortOpened _ ->
                    updateCurrentLife(
                            host,
                            it -> RecordCopier.in(it, "listening", Math.min(now, it.listening)));
            default ->
                    updateCurrentLife(
                            host, it -> RecordCopier.in(it, "healthy", Math.min(now, it.healthy)));
        }
    }

    private void readNodeEvent(Trace.Entry entry) {
        switch (entry.what()) {
            case NodeCrashed(var node) -> recordHalt(node.name(), entry);
            case NodeStopped(var node) -> recordHalt(node.name(), entry);
            case NodePaused(var node) -> setHalted(node.name(), entry, true);
            case NodeResumed(var node) -> setHalted(node.name(), entry, false);
            case NodeRestarted(var node, _) -> setHalted(node.name(), entry, false);
            default -> throw new IllegalArgumentException(entry + " is not about a node");
        }
    }

    private void recordHalt(String host, Trace.Entry entry) {
        endCurrentLife(host, entry, Ending.FAULT);
        setHalted(host, entry, true);
    }

    private void setHalted(String host, Trace.Entry entry, boolean isHalted) {
        haltChangesByHost
                .computeIfAbsent(host, _ -> new TreeMap<>())
                .put(entry.time().nanos(), isHalted);
        if (isHalted) {
            haltedHosts.add(host);
        } else {
            haltedHosts.remove(host);
            lastHostReturnTime = entry.time().nanos();
        }
    }

    private void endCurrentLife(String host, Trace.Entry entry, Ending ending) {
        updateCurrentLife(
                host,
                it ->
                        new Life(
                                host,
                                it.from,
                                it.listening,
                                it.healthy,
                                entry.time().nanos(),
                                entry.index(),
                                ending));
    }

    private void updateCurrentLife(String host, UnaryOperator<Life> change) {
        var own = lives(host);
        if (!own.isEmpty() && own.getLast().ending == Ending.RUNNING) {
            own.add(change.apply(own.removeLast()));
        }
    }

    /// The hosts whose programs have started, in alphabetical order.
    public Set<String> hosts() {
        return Collections.unmodifiableSet(lives.keySet());
    }

    List<Life> lives(String host) {
        return lives.getOrDefault(host, List.of());
    }

    public List<FaultPeriod> faults() {
        return List.copyOf(faults.values());
    }

    /// The times at which a host or a fault changed its state, in order.
    public NavigableSet<Long> changeTimes() {
        return new TreeSet<>(changeTimes);
    }

    public boolean hasStarted(String host, long time) {
        return lastStartedLife(host, time).isPresent();
    }

    /// Whether a program has ever opened a port.
    public boolean hasListened(String host) {
        return lives(host).stream().anyMatch(Life::hasListened);
    }

    private Optional<Life> lastStartedLife(String host, long time) {
        return lives(host).reversed().stream().filter(it -> it.from <= time).findFirst();
    }

    /// Whether a program runs and is not paused. One that has ever been a server must also have
    /// opened a port.
    public boolean isUp(String host, long time) {
        var pause =
                haltChangesByHost
                        .getOrDefault(host, Collections.emptyNavigableMap())
                        .floorEntry(time);
        return (pause == null || !pause.getValue())
                && lastStartedLife(host, time)
                        .filter(it -> time < it.to && (it.listening <= time || !hasListened(host)))
                        .isPresent();
    }

    /// Whether a program has exited with code 0, and has not started again.
    public boolean hasExitedSuccessfully(String host, long time) {
        return lastStartedLife(host, time)
                .filter(it -> it.ending == Ending.FINISHED && it.to <= time)
                .isPresent();
    }

    /// When the last fault had ended, and its hosts were back; 0 without faults, and empty if one
    /// lasted until the end of the run.
    OptionalLong lastFaultEndNanos() {
        long last =
                faults.values().stream()
                        .mapToLong(FaultPeriod::to)
                        .reduce(lastHostReturnTime, Math::max);
        return last == NEVER || !haltedHosts.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(last);
    }
}
