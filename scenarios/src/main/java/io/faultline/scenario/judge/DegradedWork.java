package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.model.entity.CallCounts;
import io.faultline.model.entity.EntityActivity;
import io.faultline.report.baseline.Degradation;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Finds the calls between entities that go on after the faults, but far less often than before or
/// no longer with their usual status. Times are whole seconds of the run.
final class DegradedWork {
    /// A shorter or sparser baseline may be part of the start.
    private static final int MIN_BASELINE_SECONDS = 3;

    private static final int MIN_BASELINE_CALLS = 5;

    /// The rate at the end is measured over at least this time, and this many expected calls.
    private static final int MIN_WINDOW_SECONDS = 5;

    private static final int MIN_EXPECTED_CALLS = 20;
    private static final int SLOWDOWN = 3;

    private final RunTimeline faults;
    private final int firstFault;
    private final int calmSince;
    private final int end;

    private DegradedWork(FinishedRun run, RunTimeline faults) {
        this.faults = faults;
        firstFault = secondOf(faults.firstFaultNanos());
        calmSince = secondOf(faults.lastChangeOfFaults()) + 1;
        end = secondOf(run.endTime().nanos());
    }

    private static int secondOf(long nanos) {
        return (int) TimeUnit.NANOSECONDS.toSeconds(nanos);
    }

    static List<Symptom> find(FinishedRun run, EntityActivity activity) {
        var faults = run.history().programs().orElseThrow().timeline();
        if (faults.faults().isEmpty() || !HostJudge.leaveMajorities(run, faults)) {
            return List.of();
        }
        var search = new DegradedWork(run, faults);
        var found = new ArrayList<String>();
        activity.statuses().forEach(it -> search.findLostStatus(it, found));
        search.findSlowdowns(activity, found);
        return found.stream().map(it -> new Symptom(it, List.of(), true)).toList();
    }

    private void findSlowdowns(EntityActivity activity, List<String> found) {
        // Calls wait for a host that stays down, and other calls may take the place of earlier
        // ones.
        if (!faults.lastingFaults().isEmpty()
                || activity.calls().values().stream().anyMatch(this::isReplacement)) {
            return;
        }
        activity.calls()
                .forEach((callee, calls) -> {
                    double usual = steadyRate(calls);
                    if (usual == 0) {
                        return;
                    }
                    int window =
                            (int)
                                    Math.max(
                                            MIN_WINDOW_SECONDS,
                                            Math.ceil(MIN_EXPECTED_CALLS / usual));
                    long recent = calls.between(end - window, end);
                    if (end - window >= calmSince
                            && calls.between(calmSince + 1, end + 1) > 0
                            && IntStream.rangeClosed(calmSince + 1, end - window)
                                    .allMatch(it ->
                                            SLOWDOWN * calls.between(it, it + window)
                                                    < usual * window)
                            && SLOWDOWN * recent < usual * window) {
                        found.add(
                                "%s was called %s in the last %ss, instead of about %s as before the faults"
                                        .formatted(
                                                callee,
                                                Quantity.count(recent, "time"),
                                                window,
                                                Math.round(usual * window)));
                    }
                });
    }

    private boolean isReplacement(CallCounts calls) {
        return calls.between(0, firstFault) == 0
                && calls.between(end - MIN_WINDOW_SECONDS, end) >= MIN_EXPECTED_CALLS;
    }

    /// The calls per second before the faults; 0 if they were few, or already declining.
    private double steadyRate(CallCounts calls) {
        int from = calls.activeSeconds().nextSetBit(0) + 1;
        if (from == 0 || firstFault - from < MIN_BASELINE_SECONDS) {
            return 0;
        }
        int half = (firstFault - from) / 2;
        long early = calls.between(from, from + half);
        long late = calls.between(firstFault - half, firstFault);
        boolean isSteady =
                early + late >= MIN_BASELINE_CALLS && 2 * early > late && 3 * late > 2 * early;
        return isSteady ? (early + late) / (2.0 * half) : 0;
    }

    private void findLostStatus(EntityActivity.Status status, List<String> found) {
        long before = status.between(0, firstFault);
        long since = status.between(calmSince, end + 1);
        status.values()
                .forEach((value, calls) -> {
                    var seconds = calls.activeSeconds();
                    if (!status.neutralValues().contains(value)
                            && seconds.get(0, firstFault + 1).cardinality() >= MIN_BASELINE_SECONDS
                            && 2 * calls.between(0, firstFault) > before
                            && status.between(
                                            seconds.length(),
                                            Math.max(seconds.length(), firstFault))
                                    == 0
                            && seconds.length() <= calmSince
                            && since >= Degradation.MIN_BAD_CALLS) {
                        found.add(
                                "in calls of %s, %s was mostly %s before the faults, but never since %s"
                                        .formatted(
                                                status.method(),
                                                status.place(),
                                                value,
                                                new SimTime(
                                                        TimeUnit.SECONDS.toNanos(
                                                                seconds.length()))));
                    }
                });
    }
}
