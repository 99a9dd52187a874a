package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.course.InjectionId;
import io.faultline.report.diagnosis.HostLifecycles;
import io.faultline.scenario.SystemUnderTest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Extracts from a trace the periods in which clients cannot expect service: a fault is active, a
/// host is down or paused, or a program is waiting to be started. Liveness is checked only outside
/// these periods.
final class Disruptions {

    /// A program that exits more often without a new fault is in a crash loop, which excuses
    /// nothing.
    private static final int MAX_EXCUSED_EXITS = 2;

    private final List<Interval> intervals = new ArrayList<>();
    private final SortedMap<String, Trace.Entry> exitsAwaitingRestart = new TreeMap<>();

    // The order of these has no effect.
    private final Map<Object, Long> activeSinceByCause = new HashMap<>();
    private final Map<String, Integer> exitCounts = new HashMap<>();
    private final Map<String, Long> firstStartNanosByHost = new HashMap<>();
    private final Map<String, Long> firstPortOpenTimes = new HashMap<>();
    private final Set<InjectionId> healedInjections = new HashSet<>();

    private final long endNanos;
    private long firstFaultTime;

    private record Down(String host) {}

    private record Paused(String host) {}

    /// @param clients the programs that make calls; they do not count as servers, even if they open
    ///   a port
    Disruptions(SystemUnderTest system, Set<String> clients, Trace trace, long endNanos) {
        this.endNanos = endNanos;
        firstFaultTime = endNanos;
        trace.all(FaultHealed.class).map(InjectionId::of).forEach(healedInjections::add);
        trace.only(
                        FaultInjected.class,
                        FaultHealed.class,
                        NodeCrashed.class,
                        NodeStopped.class,
                        NodeRestarted.class,
                        NodePaused.class,
                        NodeResumed.class,
                        ProgramStarted.class,
                        ProgramExited.class,
                        PortOpened.class)
                .forEach(this::read);
        activeSinceByCause.values().forEach(from -> intervals.add(new Interval(from, endNanos)));
        firstPortOpenTimes.keySet().stream()
                .filter(it -> !clients.contains(it))
                .forEach(it -> intervals.add(new Interval(0, firstStartNanosByHost.get(it))));
        for (var exit : List.copyOf(exitsAwaitingRestart.values())) {
            if (system.restartsProgramOn(exit.actor(), exitCode(exit))) {
                onProgramRestart(exit.actor(), endNanos);
            } else if (isCleanExitOfServer(exit) && !clients.contains(exit.actor())) {
                intervals.add(new Interval(exit.time().nanos(), endNanos));
            }
        }
    }

    private void read(Trace.Entry entry) {
        long now = entry.time().nanos();
        switch (entry.what()) {
            case FaultInjected fault -> {
                var strike = InjectionId.of(fault);
                beginDisruption(strike, now);
                if (HostLifecycles.INSTANTANEOUS_FAULTS.contains(fault.kind())
                        && !healedInjections.contains(strike)) {
                    endDisruption(strike, now);
                }
            }
            case FaultHealed fault -> endDisruption(InjectionId.of(fault), now);
            case NodeCrashed(var node) -> onHostDown(node.name(), now);
            case NodeStopped(var node) -> onHostDown(node.name(), now);
            case NodeRestarted(var node, _) -> endDisruption(new Down(node.name()), now);
            case NodePaused(var node) -> beginDisruption(new Paused(node.name()), now);
            case NodeResumed(var node) -> endDisruption(new Paused(node.name()), now);
            case ProgramStarted _ -> {
                firstStartNanosByHost.putIfAbsent(entry.actor(), now);
                onProgramRestart(entry.actor(), now);
            }
            case ProgramExited _ -> exitsAwaitingRestart.put(entry.actor(), entry);
            default -> firstPortOpenTimes.putIfAbsent(entry.actor(), now);
        }
    }

    private void onHostDown(String host, long now) {
        endDisruption(new Paused(host), now);
        beginDisruption(new Down(host), now);
    }

    private void beginDisruption(Object cause, long now) {
        firstFaultTime = Math.min(firstFaultTime, now);
        activeSinceByCause.putIfAbsent(cause, now);
    }

    private void endDisruption(Object cause, long now) {
        var from = activeSinceByCause.remove(cause);
        if (from != null) {
            intervals.add(new Interval(from, now));
            exitCounts.clear();
        }
    }

    private void onProgramRestart(String program, long now) {
        var exit = exitsAwaitingRestart.remove(program);
        if (exit != null
                && (exitCounts.merge(program, 1, Integer::sum) <= MAX_EXCUSED_EXITS
                        || !activeSinceByCause.isEmpty())) {
            intervals.add(new Interval(exit.time().nanos(), now));
        }
    }

    private static int exitCode(Trace.Entry exit) {
        return ((ProgramExited) exit.what()).code();
    }

    private boolean isCleanExitOfServer(Trace.Entry exit) {
        return exitCode(exit) == 0 && firstPortOpenTimes.containsKey(exit.actor());
    }

    /// Whether a program with a port finished before a given time. It may have served the others.
    boolean hasServerFinishedBefore(long until) {
        return exitsAwaitingRestart.values().stream()
                .anyMatch(it -> isCleanExitOfServer(it) && it.time().nanos() < until);
    }

    /// Whether a program exited with code 0, and nothing restarts it.
    boolean hasExitedCleanly(String program) {
        return exitsAwaitingRestart.containsKey(program)
                && exitCode(exitsAwaitingRestart.get(program)) == 0;
    }

    /// When the first fault began; the end of the run if there was none.
    long firstFaultTime() {
        return firstFaultTime;
    }

    /// The disruptions, merged and in order of time.
    List<Interval> mergedIntervals() {
        return Interval.union(intervals);
    }

    /// The periods without disruption after the first fault.
    List<Interval> faultFreePeriods() {
        return new Interval(firstFaultTime, endNanos).without(intervals);
    }

    /// The longest time from a first start to the first open port, among the ports opened by a
    /// given time.
    long slowestStartupNanos(long until) {
        return firstPortOpenTimes.entrySet().stream()
                .filter(it -> it.getValue() <= until)
                .mapToLong(it -> it.getValue() - firstStartNanosByHost.get(it.getKey()))
                .max()
                .orElse(0);
    }

    /// The last exits of the programs that failed and that nothing restarts.
    List<Trace.Entry> fatalExits() {
        return exitsAwaitingRestart.values().stream().filter(it -> exitCode(it) != 0).toList();
    }
}
