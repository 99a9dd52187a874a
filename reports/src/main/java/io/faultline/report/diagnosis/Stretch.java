package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.report.diagnosis.Disturbances.Calm;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A time in which the system could be expected to recover: nothing is done to it any more, in
/// truth there is a quorum throughout, and the coordinator is up.
///
/// @param moments every instant at which its abstract state changed, the first being that at which
///   it began
/// @param end when it ended
/// @param last whether it ended because the run did
/// @param circumstances by which it is judged
record Stretch(List<Moment> moments, SimTime end, boolean last, Circumstances circumstances) {

    /// An instant at which something changed, when it was over.
    ///
    /// @param entry the index of its last entry; of what is still so when the last fault is over,
    ///   that with which it was
    /// @param state a number for the abstract state
    /// @param open how many partitions are looked after, or should be
    /// @param healthy whether no partition is down, failed or being recovered
    /// @param attempts how many attempts were begun until then, from the start of the run
    /// @param activities how many attempts, phases and incarnations
    /// @param parked whether partitions have failed and nothing is done about them
    /// @param quorum whether the coordinator believes that there is one
    record Moment(
            int entry,
            SimTime time,
            long state,
            int open,
            boolean healthy,
            int attempts,
            int activities,
            boolean parked,
            boolean quorum) {

        static Moment of(AbstractState course, Trace.Entry last) {
            return new Moment(
                    last.index(),
                    last.time(),
                    course.stateHash(),
                    course.openShardCount(),
                    course.isHealthy(),
                    course.attemptCount(),
                    course.activityCount(),
                    course.isStuckWithNothingPending(),
                    course.coordinatorSeesQuorum());
        }

        Moment notBefore(LastFault lastFault) {
            return time.isBefore(lastFault.at())
                    ? new Moment(
                            lastFault.entry(),
                            lastFault.at(),
                            state,
                            open,
                            healthy,
                            attempts,
                            activities,
                            parked,
                            quorum)
                    : this;
        }
    }

    /// Those of a run, in order.
    static List<Stretch> of(Trace trace, LastFault lastFault, Circumstances circumstances) {
        var stretches = new ArrayList<Stretch>();
        var moments = new ArrayList<Moment>();
        AbstractState.replay(
                trace,
                circumstances.ailing(),
                (course, last) -> {
                    if (!course.isProgressPossible()) {
                        close(stretches, moments, last.time(), false, circumstances);
                        return;
                    }
                    if (!last.time().isAfter(lastFault.at())) {
                        moments.clear();
                    }
                    moments.add(Moment.of(course, last).notBefore(lastFault));
                });
        close(stretches, moments, circumstances.end(), true, circumstances);
        return stretches;
    }

    /// Those of the calm periods between faults, in order.
    static List<Stretch> in(List<Calm> calms, Trace trace, Circumstances circumstances) {
        var left = new ArrayDeque<>(calms);
        var stretches = new ArrayList<Stretch>();
        if (left.isEmpty()) {
            return stretches;
        }
        var moments = new ArrayList<Moment>();
        var current = new ArrayList<Moment>(); // empty while no progress is possible
        Consumer<SimTime> closeUntil =
                time -> {
                    while (!left.isEmpty() && !left.getFirst().until().isAfter(time)) {
                        close(stretches, moments, left.removeFirst().until(), false, circumstances);
                        if (!left.isEmpty()) {
                            current.forEach(
                                    it -> moments.add(it.notBefore(left.getFirst().since())));
                        }
                    }
                };
        AbstractState.replay(
                trace,
                circumstances.ailing(),
                (course, last) -> {
                    closeUntil.accept(last.time());
                    current.clear();
                    if (!course.isProgressPossible()) {
                        close(stretches, moments, last.time(), false, circumstances);
                    } else if (!left.isEmpty()) {
                        var since = left.getFirst().since();
                        if (!last.time().isAfter(since.at())) {
                            moments.clear();
                        }
                        current.add(Moment.of(course, last));
                        moments.add(current.getFirst().notBefore(since));
                    }
                });
        closeUntil.accept(circumstances.end());
        return stretches;
    }

    private static void close(
            List<Stretch> stretches,
            List<Moment> moments,
            SimTime end,
            boolean last,
            Circumstances circumstances) {
        if (!moments.isEmpty() && end.isAfter(moments.getFirst().time())) {
            stretches.add(new Stretch(List.copyOf(moments), end, last, circumstances));
        }
        moments.clear();
    }

    /// The same, had the run ended with it.
    Stretch asLast() {
        return new Stretch(moments, end, true, circumstances);
    }

    /// When it began.
    SimTime from() {
        return moments.getFirst().time();
    }

    /// When a moment's state ended.
    SimTime until(int moment) {
        return moment + 1 < moments.size() ? moments.get(moment + 1).time() : end;
    }

    /// The index after the last moment at which no shard needed recovery for at least this long; 0
    /// if there is none.
    int afterLastStable(Duration stable) {
        for (int i = moments.size() - 1; i >= 0; i--) {
            var moment = moments.get(i);
            if (moment.open() == 0 && until(i).since(moment.time()).compareTo(stable) >= 0) {
                return i + 1;
            }
        }
        return 0;
    }
}
