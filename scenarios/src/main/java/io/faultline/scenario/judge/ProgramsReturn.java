package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.report.diagnosis.Awaiting;
import io.faultline.report.diagnosis.FutileRecovery;
import io.faultline.report.diagnosis.History;
import io.faultline.report.diagnosis.RecoveryLivelock;
import io.faultline.report.goal.ProgramsUp;
import io.faultline.report.timeline.ExpectedHosts;
import io.faultline.report.timeline.ExpectedHosts.Missing;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.HostStatus;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Eventually;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.OptionalLimit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Checks `programs-up` with `within: auto`, the default of a Compose scenario: no program stays
/// down after the faults.
final class ProgramsReturn {
    private static final CheckId CHECK = CheckKind.EVENTUALLY.idWithKey(new ProgramsUp().name());

    private final Scenario scenario;
    private final History history;
    private final RunTimeline timeline;
    private final long endNanos;
    private final List<Missing> missing = new ArrayList<>();

    ProgramsReturn(Scenario scenario, History history) {
        this.scenario = scenario;
        this.history = history;
        timeline = history.programs().orElseThrow().timeline();
        endNanos = history.circumstances().end().nanos();
        for (var host : timeline.hosts()) {
            var last = timeline.lives(host).getLast();
            if (last.hasFailed()) {
                missing.add(
                        new Missing(
                                List.of(host),
                                "%s exited at %s with code %s"
                                        .formatted(
                                                host,
                                                new SimTime(last.to()),
                                                last.exitCode().orElseThrow()),
                                false));
            }
        }
        new ExpectedHosts(timeline)
                .missingAt(endNanos).stream()
                        .filter(it ->
                                !it.isEphemeral()
                                        && it.hosts().stream()
                                                .anyMatch(host ->
                                                        !timeline.lives(host)
                                                                .getLast()
                                                                .hasFailed()))
                        .forEach(missing::add);
        missing.removeIf(
                it -> it.hosts().stream().allMatch(host -> mayEnd(host) || isHeldDown(host)));
    }

    /// A fault that is still active accounts for the hosts that it keeps down.
    private boolean isHeldDown(String host) {
        return timeline.statusAt(host, endNanos).orElseThrow().machine() != HostStatus.Machine.ON
                && (timeline.isBystander(host) || !timeline.lastingFaults().isEmpty());
    }

    /// Whether a program is a client, or the scenario expects its exit.
    private boolean mayEnd(String host) {
        return history.programs()
                .orElseThrow()
                .mayEnd(host, exit -> scenario.expect().expects(exit, scenario.phases()));
    }

    static boolean appliesTo(Eventually expected, History history) {
        return history.programs().isPresent()
                && expected.within().limit().isEmpty()
                && expected.goal().equals(CHECK.key());
    }

    /// Whether a permanent fault or damaged data may keep a correct program down.
    private boolean isExcused() {
        return timeline.lastFaultEndNanos().isEmpty()
                || timeline.faults().stream().anyMatch(FaultPeriod::damagesData);
    }

    Judgement judge() {
        if (isExcused() && !missing.isEmpty()) {
            return result(
                    Answer.INCONCLUSIVE,
                    "not reached, but a fault is permanent or has damaged data",
                    missing);
        }
        var lost =
                Stream.concat(
                                restartLoops(),
                                missing.stream()
                                        .filter(it ->
                                                it.hosts().stream().anyMatch(this::staysDown)))
                        .toList();
        if (!lost.isEmpty()) {
            return result(Answer.VIOLATED, "not reached", lost);
        }
        return (missing.isEmpty()
                ? Judgement.held(
                        CHECK,
                        Concern.LIVENESS,
                        "no program stayed down",
                        history.watchedSince(SimTime.ZERO))
                : result(Answer.INCONCLUSIVE, "not reached when the run ended", missing));
    }

    boolean awaitsTime() {
        return timeline.lastingFaults().isEmpty()
                && (history.awaiting(new RecoveryLivelock()) == Awaiting.TIME
                        || judge().answer() == Answer.INCONCLUSIVE);
    }

    private Stream<Missing> restartLoops() {
        return history.programFindings(new RecoveryLivelock()).stream()
                .filter(it -> it.isCertain() && !isExcused())
                .flatMap(it ->
                        it.certificate() instanceof FutileRecovery.RestartLoop loop
                                ? Stream.of(new Missing(List.of(loop.host()), it.sentence(), false))
                                : Stream.empty());
    }

    /// Whether nothing will restart a program, or it has had the time to start.
    private boolean staysDown(String host) {
        var status = timeline.statusAt(host, endNanos).orElseThrow();
        if (status.exitCode().isPresent()) {
            return !scenario.system().restartsProgramOn(host, status.exitCode().getAsInt());
        }
        long allowed =
                scenario.expect()
                        .progress()
                        .flatMap(OptionalLimit::limit)
                        .map(Duration::toNanos)
                        .orElse(0L);
        return endNanos - Math.max(status.since(), timeline.lastFaultEndNanos().orElseThrow())
                > Math.max(allowed, 2 * DefaultProgressBound.MIN_BOUND_NANOS)
                        + timeline.slowestStartupNanos(endNanos);
    }

    private static Judgement result(Answer answer, String outcome, List<Missing> reasons) {
        var descriptions = reasons.stream().map(Missing::description).toList();
        return new Judgement(
                        CHECK,
                        Concern.LIVENESS,
                        answer,
                        outcome + ": " + String.join(", ", descriptions))
                .withSummary(descriptions.getFirst())
                .about(reasons.stream().flatMap(it -> it.hosts().stream()).toList());
    }
}
