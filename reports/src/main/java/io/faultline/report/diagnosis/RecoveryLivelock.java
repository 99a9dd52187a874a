package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.model.Definition;
import io.faultline.report.diagnosis.Finding.Certainty;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Nothing is done to the system any more, in truth there is a quorum and the coordinator is up,
/// and even so the system never becomes well.
///
/// - *parked*: partitions have failed, nothing is done about them, and nothing is under way or
///   waited for that could change that: no recovery, no retry, no suspicion that could be
///   withdrawn. Strictly it is a deadlock; that recoveries may wait indefinitely is what many call
///   a livelock. While a quorum is lacking in truth it is [QuorumLoss], and what an operator was
///   left with after all attempts had failed has been dealt with.
/// - *spinning*: recovery goes on and leads nowhere. Either the same cycle of abstract states (see
///   [AbstractState]) has come to pass at least three times in a row until the end of the run, for
///   longer than the bound (a *lasso*); or more attempts, phases and restarts than the failures
///   explain occurred over at least the window, and there was no lasting success (a *budget*). Of
///   the latter, one without the other is only suspicion. Retries without a limit that the run
///   could reach are spinning if the run ends after ten timeouts, or a hundred attempts, for each
///   partition that is unwell.
///
/// A step is progress only if it is not undone: the measure is the worst that is still to come, the
/// most partitions that are unwell at any later time. New incarnations and attempts are no
/// progress, and neither is what clients are served in between.
///
/// Cycles without progress are those of SPIN (Holzmann, *The model checker SPIN*, IEEE Transactions
/// on Software Engineering 23(5), 1997); a budget of steps after which lack of progress counts is
/// that of the simulators of TigerBeetle and FoundationDB.
@Definition(
        "recovery is possible but never completes\n" + "see `docs/reference/diagnosis-rules.md`")
public record RecoveryLivelock() implements Diagnosis {

    static final String NAME = "recovery-livelock";
    static final String PARKED = "parked";
    static final String SPINNING = "spinning";

    @Override
    public List<String> subtypes() {
        return List.of(PARKED, SPINNING);
    }

    @Override
    public Optional<String> grave(String subtype) {
        return Optional.of(
                subtype.equals(PARKED)
                        ? "failed shards are not recovered"
                        : "recoveries repeat without progress");
    }

    @Override
    public String summary(Finding finding) {
        return switch (finding.certificate()) {
            case FutileRecovery.RestartLoop loop ->
                    loop.host() + " keeps restarting without progress";
            case FutileRecovery.ElectionLoop loop ->
                    "hosts keep taking the role %s, but no write succeeds"
                            .formatted(Printable.sanitize(loop.role()));
            case RepeatedRecoveries.Unrecovered it ->
                    finding.subtype().equals(PARKED)
                            ? "nothing recovers %s declared failed"
                                    .formatted(Quantity.count(it.hosts(), "host"))
                            : "the recovery of %s repeats without progress"
                                    .formatted(Quantity.count(it.hosts(), "host"));

            default ->
                    finding.subtype().equals(SPINNING)
                            ? "shard recoveries repeat without progress"
                            : Diagnosis.super.summary(finding);
        };
    }

    @Override
    public DiagnosisScope searched(History history) {
        return history.unlessEndedEarly(
                history.circumstances().window(), history.searchedStretches());
    }

    @Override
    public List<Finding> find(History history) {
        var trace = history.significant();
        var findings = new ArrayList<Finding>();
        for (var stretch : history.allStretches()) {
            var circumstances = stretch.circumstances();
            var budget = new BudgetSearch(trace, circumstances, history::recoveryLoad);
            new Parking(trace, circumstances).find(stretch, findings);
            history.lastFaultBefore(stretch)
                    .flatMap(it ->
                            new LassoSearch(trace, circumstances, it)
                                    .find(stretch)
                                    .or(() -> budget.findBeforeNextFault(stretch)))
                    .or(() -> budget.find(stretch))
                    .ifPresent(findings::add);
        }
        findings.sort(Comparator.comparing(Finding::from));
        return findings;
    }

    /// That recovery goes on and leads nowhere.
    static Finding spinning(
            Certainty certainty,
            SimTime from,
            SimTime to,
            int witness,
            String sentence,
            Certificate certificate) {
        return new Finding(NAME, SPINNING, certainty, from, to, witness, sentence, certificate);
    }
}
