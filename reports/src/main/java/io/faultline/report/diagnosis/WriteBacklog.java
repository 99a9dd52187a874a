package io.faultline.report.diagnosis;

import static io.faultline.report.diagnosis.Delays.MIN_PERIOD_NANOS;
import static io.faultline.report.diagnosis.Delays.PARTS;
import static io.faultline.report.diagnosis.Delays.medianDelayNanos;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Interval;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.List;

/// Judges the deferred work of one client: whether the time until its writes are visible returns to
/// its baseline after the last fault or load peak. If the writes stay late although the service
/// keeps completing them, the failure is [Metastable].
public final class WriteBacklog {

    /// What has become of the backlog.
    public enum State {
        /// Writes are in time, or the backlog was shrinking and has gone.
        RECOVERED,
        /// The run gives no baseline or no load to compare, and nothing is known to be wrong.
        UNTESTED,
        /// Writes are late, and the run cannot tell whether that would pass.
        BEHIND,
        /// The backlog keeps growing, and no trigger explains that.
        OVERLOADED,
        /// Since a trigger, the backlog keeps growing, or does not shrink.
        SUSTAINED
    }

    /// @param description empty if it has recovered
    public record Outcome(String client, State state, String description, Awaiting awaiting) {}

    /// The writes that stayed late while the service was working.
    ///
    /// @param first the trace index of the invocation of the first
    /// @param last that of the last
    /// @param usualNanos the longest delay of the baseline
    /// @param backlogs how many writes were waiting at the first and at the last
    public record LateWrites(int first, int last, long usualNanos, List<Integer> backlogs)
            implements Certificate {

        /// The lists during the load are not in the trace, which has only the writes.
        @Override
        public boolean verify(Trace trace) {
            return first < last
                    && ClientHistory.of(trace).calls().stream()
                                    .filter(it -> it.status() == ClientCall.Status.OK)
                                    .map(ClientCall::invocationIndex)
                                    .filter(it -> it == first || it == last)
                                    .count()
                            == 2;
        }

        @Override
        public List<Fact> facts() {
            return List.of(
                    new Fact(first, "the trigger has gone: " + waiting(backlogs.getFirst())),
                    new Fact(last, "the load ends: " + waiting(backlogs.getLast())));
        }

        private static String waiting(int backlog) {
            return "the backlog is " + Quantity.count(backlog, "write");
        }

        @Override
        public List<String> inShort(Trace trace) {
            return List.of("before, a write was visible within " + time(usualNanos));
        }
    }

    private static final String WATCH_REMEDY =
            " (set clients.settleWithin to watch them during the load)";

    private final ProgramHistory run;
    private final WriteVisibility visibility;
    private final List<Write> load;

    /// From the start of the first fault or load peak to the end of the last; if one is still
    /// active, to its start.
    private final Interval trigger;

    private final boolean hasTriggerEnded;
    private final DelayBaseline baseline;

    private final Stragglers stragglers;
    private final LateTail lateTail;
    private final BacklogCourse course;
    private final DelayTrend trend;
    private final List<Write> tail;
    private final Outcome outcome;

    private WriteBacklog(ProgramHistory run, WriteVisibility visibility) {
        this.run = run;
        this.visibility = visibility;
        load = visibility.load();
        var causes = new ArrayList<>(run.setup().loadPeaks());
        run.timeline().faults().forEach(it -> causes.add(new Interval(it.from(), it.to())));
        causes.addAll(run.timeline().halts());
        hasTriggerEnded = causes.stream().allMatch(it -> it.to() != RunTimeline.NEVER);
        trigger =
                new Interval(
                        causes.stream().mapToLong(Interval::from).min().orElse(RunTimeline.NEVER),
                        causes.stream()
                                .mapToLong(it -> it.to() == RunTimeline.NEVER ? it.from() : it.to())
                                .reduce(0, Math::max));
        baseline = new DelayBaseline(visibility, trigger, run.sloNanos());
        var decided =
                load.stream()
                        .filter(it -> it.acknowledgedAt() >= trigger.to())
                        .filter(it -> it.isSeen() || baseline.isLate(it))
                        .toList();
        stragglers = new Stragglers(visibility, baseline, trigger, decided);
        lateTail = new LateTail(visibility, baseline, stragglers);
        course = new BacklogCourse(visibility, baseline, lateTail);
        trend = new DelayTrend(visibility, baseline, decided);
        tail = lateTail.writes();
        outcome = judge();
    }

    /// One for each list and copy in which writes appear after their acknowledgement.
    static List<WriteBacklog> in(ProgramHistory run) {
        return run.setup().loadEndByClient().keySet().stream()
                .sorted()
                .flatMap(it -> WriteVisibility.of(it, run.clientHistory(), run.endNanos()).stream())
                .filter(it -> !it.load().isEmpty())
                .map(it -> new WriteBacklog(run, it))
                .toList();
    }

    public Outcome outcome() {
        return outcome;
    }

    /// Whether more time may bring writes that are still missing.
    public boolean hasMissingWrites() {
        return lateTail.hasMissingWrites();
    }

    private Outcome judge() {
        var outcome = judgeDelays();
        boolean isFailure = outcome.state == State.SUSTAINED || outcome.state == State.OVERLOADED;
        boolean isExcused = !isOpenLoop() && (trigger.to() == 0 || baseline.wasClearlyGrowing());
        var starved = stragglers.starved();
        if (isFailure || isExcused) {
            return outcome;
        }
        if (starved.isEmpty() && outcome.state == State.RECOVERED && isOpenLoop()) {
            // New writes are in time, but the worker may have no capacity left for the old ones.
            var left = stragglers.leftBehind();
            if (stragglers.wereReleasedByEndOfLoad(left)) {
                starved = left;
            } else if (!left.isEmpty()
                    && hasTriggerEnded
                    && run.endNanos() - trigger.to() < PARTS * allowanceNanos()) {
                return outcome(State.RECOVERED, "", Awaiting.LOAD);
            }
        }
        if (starved.isEmpty()) {
            return outcome;
        }
        return outcome(
                State.BEHIND,
                "%s of %s piled up while later ones overtook them, and appeared only once the load had stopped, after %s (median)"
                        .formatted(
                                Quantity.count(starved.size(), "write"),
                                subject(),
                                time(medianDelayNanos(starved))),
                outcome.awaiting);
    }

    private Outcome judgeDelays() {
        if (tail.isEmpty()) {
            return lateTail.hasEnoughWrites()
                    ? unlessRising(
                            hasTriggerEnded && lateTail.hasJustDrained()
                                    ? Awaiting.LOAD
                                    : Awaiting.NOTHING)
                    : outcome(
                            State.UNTESTED,
                            "too few writes of %s after the last fault were seen to be late or in time; let the load last longer"
                                    .formatted(visibility.client()),
                            (visibility.isWatched() || load.stream().anyMatch(baseline::isLate))
                                            && awaitsFirstWrites()
                                    ? Awaiting.LOAD
                                    : Awaiting.NOTHING);
        }
        // Sessions may outrun a worker, as long as it catches up when they stop.
        boolean isLoadExcessive = !isOpenLoop() && baseline.wasClearlyGrowing();
        if (visibility.isWatched() && hasTriggerEnded && !isLoadExcessive) {
            var period = lateTail.period();
            long allowance = allowanceNanos();
            if (period.length() < allowance) {
                return unlessDrained(Awaiting.LOAD);
            }
            var recent = new Interval(period.to() - allowance, period.to());
            if (course.completesLateWrites(recent)) {
                var most = new Interval(period.from() + period.length() / PARTS, period.to());
                return course.isGrowing(recent)
                                || most.length() > allowance
                                        && course.completesLateWrites(most)
                                        && course.isGrowing(most)
                        ? failure("keeps growing")
                        : course.isLevel(most, run.recoveryBoundNanos())
                                ? failure("does not shrink")
                                : unlessDrained(Awaiting.LOAD);
            }
            // Only further writes tell a single wait from a worker that now runs rarely.
            if (lateTail.isInFirstWait()) {
                return behind(
                        Awaiting.LOAD,
                        hasMissingWrites()
                                ? ""
                                : "; the load ended first (expect.progress prolongs it)");
            }
            if (period.length() < PARTS * allowance) {
                return unlessDrained(Awaiting.LOAD);
            }
        }
        return unlessDrained(Awaiting.NOTHING);
    }

    private boolean awaitsFirstWrites() {
        return hasTriggerEnded && run.endNanos() - trigger.to() < allowanceNanos();
    }

    private boolean isOpenLoop() {
        return run.setup().loadEndByClient().get(visibility.client()).nanos()
                >= run.verifyStartNanos();
    }

    /// With exponential backoff, a retry may come as long after an outage as the outage lasted.
    private long allowanceNanos() {
        long outage =
                run.timeline().faults().stream()
                        .filter(it -> it.to() != RunTimeline.NEVER)
                        .mapToLong(it -> it.to() - it.from())
                        .reduce(0, Math::max);
        return Math.max(
                run.recoveryBoundNanos(),
                MIN_PERIOD_NANOS + (run.setup().recoveryBound().isPresent() ? 0 : outage));
    }

    private Outcome unlessDrained(Awaiting awaiting) {
        // The final reads come after the load, whose end may have made the delays fall.
        boolean isUnobserved = !visibility.isWatched() && isOpenLoop() && tail.size() >= PARTS;
        return lateTail.hasDrained() && !isUnobserved
                ? unlessRising(awaiting)
                : behind(awaiting, "");
    }

    private Outcome behind(Awaiting awaiting, String remedy) {
        long missing = tail.stream().filter(it -> !it.isSeen()).count();
        var late =
                "%s of %s %s"
                        .formatted(
                                Quantity.count(tail.size(), "write"),
                                subject(),
                                missing > 0
                                        ? "were late, and %s are still missing"
                                                .formatted(Quantity.count(missing))
                                        : "took %s to appear (median)"
                                                .formatted(time(medianDelayNanos(tail))));
        return outcome(
                missing == 0 && maySessionsOutrun() ? State.UNTESTED : State.BEHIND,
                late + comparison() + remedy,
                awaiting);
    }

    private String comparison() {
        if (!visibility.isWatched() || visibility.beganLate()) {
            return ", against no delay at first" + WATCH_REMEDY;
        }
        return baseline.isKnown()
                ? ", against %s at first".formatted(time(baseline.usualNanos()))
                : ", and there is no baseline (let the first fault begin after a write has"
                        + " appeared)";
    }

    /// Sessions may outrun a worker that catches up when they stop, unless a trigger has slowed it.
    private boolean maySessionsOutrun() {
        return !isOpenLoop()
                && (trigger.to() == 0
                                && (tail.isEmpty()
                                        || !visibility.isWatched()
                                        || visibility.beganLate())
                        || baseline.wasClearlyGrowing()
                        || !visibility.isWatched() && lateTail.hasArrivedInBurst());
    }

    /// The writes are in time, or the backlog has gone, but a slow trend may only have begun.
    private Outcome unlessRising(Awaiting awaiting) {
        if (!visibility.isWatched() || maySessionsOutrun()) {
            return outcome(State.RECOVERED, "", awaiting);
        }
        if (trend.isRising()) {
            var parts = trend.timedParts();
            return outcome(
                    State.BEHIND,
                    "the writes of %s take longer and longer to appear: %s (median), against %s at first"
                            .formatted(
                                    subject(),
                                    time(medianDelayNanos(parts.getLast())),
                                    time(medianDelayNanos(parts.getFirst()))),
                    hasTriggerEnded ? Awaiting.LOAD : awaiting);
        }
        boolean isEarly = run.endNanos() - trigger.to() < 2 * allowanceNanos();
        boolean needsLoad =
                hasTriggerEnded
                        && (trend.isCreeping() || isEarly && trend.isSuspicious(stragglers));
        return outcome(State.RECOVERED, "", needsLoad ? Awaiting.LOAD : awaiting);
    }

    private Outcome failure(String change) {
        var period = lateTail.period();
        var growth =
                "the backlog of %s %s: from %s to %s in %s"
                        .formatted(
                                subject(),
                                change,
                                Quantity.count(backlogNear(period.from())),
                                Quantity.count(backlogNear(period.to()), "write"),
                                time(period.length()));
        var throughput = (double) course.seenIn(period).size() / period.length();
        if (baseline.wasHealthy(throughput, trigger.to() > 0)) {
            return outcome(
                    State.SUSTAINED,
                    "%s, with no fault or load peak active; writes took up to %s to appear, against %s before"
                            .formatted(
                                    growth,
                                    time(
                                            tail.stream()
                                                    .mapToLong(Write::delayNanos)
                                                    .max()
                                                    .orElseThrow()),
                                    time(baseline.usualNanos())),
                    Awaiting.NOTHING);
        }
        // Sessions that were seen to outrun the worker before the trigger do not come here.
        boolean isInDoubt = hasMissingWrites() || trigger.to() > 0;
        return outcome(
                isOpenLoop() ? State.OVERLOADED : isInDoubt ? State.BEHIND : State.UNTESTED,
                growth
                        + ", and the service was not seen to keep up with this load before"
                        + (visibility.beganLate() ? WATCH_REMEDY : ""),
                Awaiting.NOTHING);
    }

    /// By the first list from a time on, or else by the last.
    private int backlogNear(long time) {
        var times = visibility.listTimes();
        return visibility.backlogAt(
                times.stream().filter(it -> it >= time).findFirst().orElse(times.getLast()));
    }

    private String subject() {
        return visibility.client() + (visibility.isCopy() ? " in its copy" : "");
    }

    private static String time(long nanos) {
        return Quantity.inMilliseconds(Quantity.time(nanos));
    }

    private Outcome outcome(State state, String description, Awaiting awaiting) {
        return new Outcome(visibility.client(), state, description, awaiting);
    }

    /// Adds to the diagnosis of the calls, whose finding comes first.
    ProgramDiagnosis addTo(ProgramDiagnosis ofCalls) {
        if (ofCalls.findings().stream().anyMatch(Finding::isCertain)) {
            return ofCalls;
        }
        if (outcome.state == State.SUSTAINED) {
            return new ProgramDiagnosis(List.of(finding()), DiagnosisScope.WHOLE_RUN);
        }
        var awaiting =
                ofCalls.awaiting() == Awaiting.NOTHING ? moreLoadIfUndecided() : ofCalls.awaiting();
        return new ProgramDiagnosis(
                ofCalls.findings(),
                outcome.state == State.RECOVERED || ofCalls.scope().isNowhere()
                        ? ofCalls.scope()
                        : DiagnosisScope.unchecked(outcome.description),
                awaiting);
    }

    private Awaiting moreLoadIfUndecided() {
        return tail.isEmpty() && outcome.state == State.UNTESTED && hasTriggerEnded
                ? Awaiting.LOAD
                : outcome.awaiting;
    }

    private Finding finding() {
        var period = lateTail.period();
        int first = tail.getFirst().call().invocationIndex();
        return new Finding(
                new Metastable().name(),
                new SimTime(period.from()),
                new SimTime(period.to()),
                first,
                outcome.description,
                new LateWrites(
                        first,
                        load.getLast().call().invocationIndex(),
                        baseline.usualNanos(),
                        List.of(backlogNear(period.from()), backlogNear(period.to()))));
    }
}
