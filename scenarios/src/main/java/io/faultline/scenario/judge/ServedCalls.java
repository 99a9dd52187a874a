package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Watched;

import java.util.Optional;

/// What the calls after the last fault show, once none of them is pending. A run without a
/// successful one has not tested whether its system recovers.
final class ServedCalls {

    private final RecoveryCheck recovery;
    private boolean hasClients;
    private boolean hadWrites;
    private boolean hasFailures;
    private boolean hasTriedToWrite;
    private boolean hasWritten;
    private int successes;

    ServedCalls(RecoveryCheck recovery) {
        this.recovery = recovery;
        var run = recovery.run;
        for (var call : run.timedCalls()) {
            if (recovery.lasting.excuse(call)) {
                continue;
            }
            if (!run.isTest(call.client())) {
                hasClients = true;
                hadWrites = hadWrites || call.isWrite();
            }
            if (call.toNanos() >= recovery.deadline.calmSince()) {
                successes += call.isSuccess() ? 1 : 0;
                hasFailures |= !call.isSuccess() && !call.isUnfinished();
                hasTriedToWrite = hasTriedToWrite || call.isWrite();
                hasWritten = hasWritten || call.isSuccess() && call.isWrite();
            }
        }
    }

    /// Empty without clients, unless the scenario states a bound for them.
    Optional<Judgement> judge() {
        var run = recovery.run;
        var check = CheckKind.CLIENT_PROGRESS.idWithoutKey();
        var since = "after " + recovery.disruptions.nameOfLast();
        if (successes == 0) {
            boolean isStated =
                    run.expectations().statedProgress().isPresent()
                            && run.tests().isEmpty()
                            && !run.system().hasBeliefsOrRequests();
            var finding = "no call succeeded " + since;
            return !hasClients && !isStated
                    ? Optional.empty()
                    : Optional.of(
                            new Judgement(
                                            check,
                                            hasFailures ? Concern.LIVENESS : Concern.COVERAGE,
                                            Answer.INCONCLUSIVE,
                                            finding + "; let the clients go on calling")
                                    .withSummary(finding));
        }
        var watched =
                Watched.since(
                        new SimTime(recovery.deadline.calmSince()), successes, "successful call");
        if (hadWrites && !hasWritten) {
            var advice = hasTriedToWrite ? "" : "; keep writing to check writes too";
            return Optional.of(
                    Judgement.held(
                            CheckKind.READ_PROGRESS.idWithoutKey(),
                            Concern.LIVENESS,
                            "no write succeeded " + since + advice,
                            watched));
        }
        return Optional.of(
                Judgement.held(
                        check,
                        Concern.LIVENESS,
                        Quantity.count(successes, "call") + " succeeded " + since,
                        watched));
    }
}
