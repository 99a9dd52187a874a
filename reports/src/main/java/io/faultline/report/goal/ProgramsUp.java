package io.faultline.report.goal;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.ProgramObserved.PortClosed;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramHung;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// A recovery goal for simulated programs: every program that was running before the first fault is
/// running again, and each port has as many listeners as it had then, not necessarily the same
/// programs. A program that exited with code 0 counts as finished.
@Definition(
        "every program that was running before the first fault is running, and every port has as"
            + " many listeners as it had then. A program that exited with code 0 counts as"
            + " finished; a program whose threads can never run again is not up. `within` must be a"
            + " duration")
public record ProgramsUp() implements Goal {

    /// The first ephemeral port; all ephemeral ports count as one.
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    @Override
    public Optional<Need> need() {
        return Optional.of(Need.PROGRAMS);
    }

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        var state = new State();
        return Reach.atEachInstant(trace, state::apply, state::isUp);
    }

    /// Whether the goal holds at the end of a trace.
    public boolean holds(Trace trace) {
        return State.after(trace).describeDifferences().isEmpty();
    }

    /// Adds the missing programs and listeners to the result.
    @Override
    public Judgement judge(Trace trace, Aftermath aftermath, SimTime due, String why) {
        var judgement = Goal.super.judge(trace, aftermath, due, why);
        var state = State.after(trace);
        return judgement.answer() == Answer.HELD || state.describeDifferences().isEmpty()
                ? judgement
                : judgement
                        .withFinding(
                                judgement.finding()
                                        + ": "
                                        + String.join(", ", state.describeDifferences()))
                        .withSummary(state.describeDifferences().getFirst())
                        .about(state.failedPrograms());
    }

    /// The programs running at a point of the trace, and those running before the first fault.
    private static final class State {
        private final SortedMap<String, SortedSet<Integer>> portsByRunningProgram = new TreeMap<>();
        private final SortedMap<String, Integer> exitedPrograms = new TreeMap<>();
        private final SortedMap<String, String> hungPrograms = new TreeMap<>();
        private Optional<SortedMap<String, SortedSet<Integer>>> runningBeforeFault =
                Optional.empty();

        /// The cached result of [#isUp()], cleared by any event that may change it.
        private Optional<Boolean> isUp = Optional.empty();

        static State after(Trace trace) {
            var state = new State();
            trace.except(Printed.class).forEach(state::apply);
            return state;
        }

        void apply(Trace.Entry entry) {
            switch (entry.what()) {
                case FaultInjected _ when runningBeforeFault.isEmpty() ->
                        runningBeforeFault = Optional.of(copyOfRunning());
                case NodeCrashed(var node) -> portsByRunningProgram.remove(node.name());
                case Printed _ -> {
                    return;
                }
                case ProgramObserved program -> apply(program, entry.actor());
                default -> {
                    return;
                }
            }
            isUp = Optional.empty();
        }

        boolean isUp() {
            if (isUp.isEmpty()) {
                isUp = Optional.of(describeDifferences().isEmpty());
            }
            return isUp.get();
        }

        private void apply(ProgramObserved program, String name) {
            switch (program) {
                case ProgramStarted _ -> {
                    portsByRunningProgram.put(name, new TreeSet<>());
                    exitedPrograms.remove(name);
                    hungPrograms.remove(name);
                }
                case ProgramHung(var why) -> hungPrograms.put(name, why);
                case ProgramExited(var code) -> {
                    portsByRunningProgram.remove(name);
                    exitedPrograms.put(name, code);
                }
                case PortOpened(var port) -> portsOf(name).add(canonicalPort(port));
                case PortClosed(var port) -> portsOf(name).remove(canonicalPort(port));
                default -> {}
            }
        }

        private SortedSet<Integer> portsOf(String name) {
            return portsByRunningProgram.getOrDefault(name, new TreeSet<>());
        }

        private static int canonicalPort(int port) {
            return Math.min(port, FIRST_EPHEMERAL_PORT);
        }

        private SortedMap<String, SortedSet<Integer>> copyOfRunning() {
            var copy = new TreeMap<String, SortedSet<Integer>>();
            portsByRunningProgram.forEach((name, ports) -> copy.put(name, new TreeSet<>(ports)));
            return copy;
        }

        /// The programs that should be running, and are down or hang.
        List<String> failedPrograms() {
            return runningBeforeFault.orElse(portsByRunningProgram).keySet().stream()
                    .filter(name -> exitedPrograms.getOrDefault(name, -1) != 0)
                    .filter(name ->
                            !portsByRunningProgram.containsKey(name)
                                    || hungPrograms.containsKey(name))
                    .toList();
        }

        /// Human-readable differences from the state before the first fault.
        List<String> describeDifferences() {
            var lacking = new ArrayList<String>();
            var wanted = new TreeMap<>(runningBeforeFault.orElse(portsByRunningProgram));
            wanted.keySet().removeIf(name -> exitedPrograms.getOrDefault(name, -1) == 0);
            for (var name : wanted.keySet()) {
                if (exitedPrograms.containsKey(name)) {
                    lacking.add(name + " exited with code " + exitedPrograms.get(name));
                } else if (!portsByRunningProgram.containsKey(name)) {
                    lacking.add(name + " is not running");
                } else if (hungPrograms.containsKey(name)) {
                    lacking.add(
                            name
                                    + " hangs: no thread can run again, and "
                                    + hungPrograms.get(name));
                }
            }
            var now = listenerCounts(portsByRunningProgram);
            listenerCounts(wanted)
                    .forEach((port, count) -> {
                        int left = now.getOrDefault(port, 0);
                        if (left < count) {
                            lacking.add(
                                    "port %s has %s instead of %s"
                                            .formatted(
                                                    port, Quantity.count(left, "listener"), count));
                        }
                    });
            return lacking;
        }

        private static SortedMap<Integer, Integer> listenerCounts(
                SortedMap<String, SortedSet<Integer>> programs) {
            var listeners = new TreeMap<Integer, Integer>();
            programs.values()
                    .forEach(
                            ports -> ports.forEach(port -> listeners.merge(port, 1, Integer::sum)));
            return listeners;
        }
    }
}
