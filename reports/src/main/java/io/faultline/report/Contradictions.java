package io.faultline.report;

import io.faultline.report.diagnosis.Certificate;
import io.faultline.report.diagnosis.FailureChain;
import io.faultline.report.diagnosis.FutileRecovery;
import io.faultline.report.diagnosis.ReplicaQuorum;
import io.faultline.report.program.ProgramRun;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.Life;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Compares the verdict of a run of programs with its impact table and its timeline. Every run with
/// assertions enabled checks that they agree.
public final class Contradictions {
    private static final CheckId PROGRAMS_UP = CheckKind.EVENTUALLY.idWithKey("programs-up");

    private Contradictions() {}

    /// @param mayEnd whether a program may stay down
    public static List<String> in(Result result, Predicate<String> mayEnd) {
        var found = new ArrayList<String>();
        if (!result.lastingOutages().isEmpty()) {
            if (result.verdict().answer() == Answer.HELD) {
                found.add("the run holds, but a client has not recovered");
            }
            if (result.programs().filter(ProgramRun::isServiceShownAsBack).isPresent()) {
                found.add("the impact table shows a recovery, but a client has not recovered");
            }
        }
        var timeline = result.timeline();
        if (result.verdict().judgements().stream()
                .anyMatch(it -> it.check().equals(PROGRAMS_UP) && it.answer() == Answer.HELD)) {
            timeline.hosts().stream()
                    .filter(it -> isLost(it, timeline) && !mayEnd.test(it))
                    .forEach(it -> found.add("programs-up holds, but " + it + " has failed"));
        }
        result.findings().stream()
                .filter(it -> !agreesWithTimeline(it.certificate(), result))
                .forEach(it -> found.add("the timeline contradicts " + it.label()));
        return found;
    }

    private static boolean isLost(String host, RunTimeline timeline) {
        long firstFault =
                timeline.injections().stream().mapToLong(FaultPeriod::from).min().orElse(0);
        return timeline.isUp(host, firstFault - 1)
                && timeline.lives(host).getLast().ending() == Life.Ending.FAILED;
    }

    private static boolean agreesWithTimeline(Certificate certificate, Result result) {
        return switch (certificate) {
            case FailureChain.Chain _, FutileRecovery.RestartLoop _ ->
                    certificate.verify(result.trace());
            case ReplicaQuorum.Minority minority ->
                    minority.down().stream()
                            .noneMatch(it ->
                                    result.timeline()
                                            .isUp(
                                                    it,
                                                    result.trace()
                                                            .get(minority.entry())
                                                            .time()
                                                            .nanos()));
            default -> true;
        };
    }
}
