package io.faultline.scenario.program.judge;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.model.RecordCopier;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.HistoryCheck;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.client.FinalReads;
import io.faultline.scenario.client.FinalReads.Arrival;
import io.faultline.scenario.judge.FinishedRun;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Refines the result of a delivery check by the repeated final reads of declared clients: it says
/// whether writes were late, stuck or lost.
final class MissingWrites {

    private static final Set<CheckId> DELIVERY_CHECKS =
            Stream.of(HistoryCheck.AT_LEAST_ONCE, HistoryCheck.EXACTLY_ONCE)
                    .map(it -> CheckKind.INVARIANT.idWithKey(Kind.name(it)))
                    .collect(Collectors.toSet());

    private final FinishedRun run;
    private final List<FinalReads> finalReads;

    MissingWrites(FinishedRun run) {
        this.run = run;
        finalReads =
                Clients.in(run.scenario())
                        .map(it -> FinalReads.in(run.clientHistory(), it))
                        .orElse(List.of());
    }

    Judgement refine(Judgement result) {
        if (!DELIVERY_CHECKS.contains(result.check())) {
            return result;
        }
        if (result.answer() == Answer.HELD) {
            return describeLateWrites()
                    .map(it -> result.withFinding(result.finding() + "; " + it))
                    .orElse(result);
        }
        return incompleteReadsFor(result)
                .map(lacking -> refineLoss(result, lacking))
                .orElse(result);
    }

    /// Names the setting that gives writes more time, unless the loss is certain or the run has
    /// waited.
    Optional<Note> settlingTimeHint(List<Judgement> results) {
        return results.stream()
                .filter(it -> DELIVERY_CHECKS.contains(it.check()) && !hasDeferredWrites())
                .flatMap(it -> incompleteReadsFor(it).stream())
                .filter(it -> !it.hasLostStoredWrite() && isOverHttp(it))
                .findFirst()
                .map(it ->
                        new Note(
                                "final read",
                                (lacksAllWritesSinceFaults(it)
                                                ? "no write since the last fault has arrived, so"
                                                        + " they are lost, or a worker is stuck"
                                                : "the missing writes count as lost")
                                        + "; if the service stores writes in the background, set"
                                        + " clients.settleWithin to wait for them"));
    }

    /// Whether the service is known to store writes after it has acknowledged them.
    private boolean hasDeferredWrites() {
        return !run.extraSettlingTime().isZero() || run.clientHistory().requests().defersWrites();
    }

    /// The reads whose last list lacks the writes that a violation is about.
    private Optional<FinalReads> incompleteReadsFor(Judgement result) {
        if (result.anomaly().isEmpty() || result.answer() != Answer.VIOLATED) {
            return Optional.empty();
        }
        var anomaly = result.anomaly().get();
        for (var reads : finalReads) {
            var missing = reads.missingWrites().stream().map(it -> it.invocationIndex());
            if (reads.listResponses().getLast().endIndex().equals(Optional.of(anomaly.entry()))
                    && missing.anyMatch(anomaly.calls()::contains)) {
                return Optional.of(reads);
            }
        }
        return Optional.empty();
    }

    private Judgement refineLoss(Judgement result, FinalReads lacking) {
        if (lacking.hasLostStoredWrite()) {
            return result.withFinding(result.finding() + cappedListHint(lacking));
        }
        if (finalReads.stream()
                        .allMatch(it -> it.missingWrites().isEmpty() || areWritesStillArriving(it))
                && !hasDuplicates(result)) {
            return Judgement.incomplete(
                            result.check(),
                            result.finding()
                                    + "; but writes were still arriving, so these may only be late;"
                                    + " raise clients.settleWithin")
                    .witnessedBy(result.witness())
                    .withSummary(
                            "writes are missing, but were still arriving; raise"
                                    + " clients.settleWithin");
        }
        var waited = Quantity.time(run.scenario().phases().verify());
        if (hasDeferredWrites() && lacksAllWritesSinceFaults(lacking)) {
            return asLiveness(
                    result.withFinding(
                            result.finding()
                                    + "; the service is stuck: no write since the last fault has arrived in %s of final reads (clients.settleWithin extends them)"
                                            .formatted(waited)));
        }
        int blocked = lacking.missingSuffix().size();
        if (hasDeferredWrites() && blocked > 1 && 2 * blocked > lacking.missingWrites().size()) {
            var stuck =
                    "the service is stuck: none of the last %s has arrived"
                            .formatted(Quantity.count(blocked, "write"));
            return asLiveness(
                    result.withFinding(
                                    "%s; %s in %s of final reads (clients.settleWithin extends them)%s"
                                            .formatted(
                                                    result.finding(),
                                                    stuck,
                                                    waited,
                                                    cappedListHint(lacking)))
                            .withSummary(stuck));
        }
        if (mayBeLeased()) {
            return asLiveness(
                    result.withFinding(
                            result.finding()
                                    + "; overdue: not stored in %s of final reads, so lost or still queued; to tell which, state a deadline in clients.settleWithin, or a job queue's lease in clients.lease"
                                            .formatted(waited)));
        }
        return result.withFinding(
                result.finding()
                        + cappedListHint(lacking)
                        + (!hasDeferredWrites()
                                ? ""
                                : "; lost: still absent after %s of final reads (clients.settleWithin extends them; if a job queue retries later, state clients.lease)"
                                        .formatted(waited)));
    }

    /// Whether a queue may still hold the writes: the service stores them in the background, and
    /// the scenario sets no deadline. Their absence then proves only that they are late.
    private boolean mayBeLeased() {
        var clients = Clients.in(run.scenario()).orElseThrow();
        return hasDeferredWrites() && clients.lease().isEmpty() && clients.settleWithin().isEmpty();
    }

    private Optional<String> describeLateWrites() {
        var arrivals = finalReads.stream().flatMap(it -> it.lateArrivals().stream()).toList();
        long writes = arrivals.stream().map(Arrival::write).distinct().count();
        return arrivals.stream()
                .map(it -> endTimeOf(it.firstListWithWrite()).since(endTimeOf(it.write())))
                .max(Comparator.naturalOrder())
                .map(longest ->
                        "%s arrived late, up to %s after the acknowledgement"
                                .formatted(
                                        Quantity.count(writes, "write"), Quantity.time(longest)));
    }

    /// Whether a write arrived in the second half of the final reads.
    private boolean areWritesStillArriving(FinalReads lacking) {
        long middle =
                (endTimeOf(lacking.listResponses().getFirst()).nanos()
                                + endTimeOf(lacking.listResponses().getLast()).nanos())
                        / 2;
        return !lacking.hasLostStoredWrite()
                && lacking.lateArrivals().stream()
                        .anyMatch(it -> endTimeOf(it.firstListWithWrite()).nanos() > middle);
    }

    private boolean hasDuplicates(Judgement result) {
        return result.check().key().equals(Kind.name(HistoryCheck.EXACTLY_ONCE))
                && !HistoryCheck.AT_MOST_ONCE.check(run.clientHistory()).anomalies().isEmpty();
    }

    /// Whether all writes are missing that were made after the last fault, and there are some.
    private boolean lacksAllWritesSinceFaults(FinalReads lacking) {
        int lastFault = -1;
        for (var entry : run.trace().only(FaultInjected.class, FaultHealed.class)) {
            lastFault = entry.index();
        }
        int since = lastFault;
        var later =
                lacking.acknowledgedWrites().stream()
                        .filter(it ->
                                it.invocationIndex() > since
                                        && it.endIndex().orElseThrow()
                                                < lacking.listResponses()
                                                        .getLast()
                                                        .invocationIndex())
                        .toList();
        return since >= 0
                && !later.isEmpty()
                && Set.copyOf(lacking.missingWrites()).containsAll(later);
    }

    /// Without a fault, an incomplete response is more likely than a loss.
    private String cappedListHint(FinalReads lacking) {
        int size = lacking.listResponses().getLast().listedItems().size();
        return !run.trace().has(FaultTookEffect.class) && isOverHttp(lacking) && size > 1
                ? "; no fault took effect, so check whether the list is capped: it has %s ids"
                        .formatted(Quantity.count(size))
                : "";
    }

    private boolean isOverHttp(FinalReads lacking) {
        return Clients.in(run.scenario())
                .orElseThrow()
                .clients()
                .get(lacking.listResponses().getFirst().client())
                .http()
                .isPresent();
    }

    private SimTime endTimeOf(ClientCall call) {
        return run.trace().get(call.endIndex().orElseThrow()).time();
    }

    /// Work that has stopped or is overdue is a failure of liveness, unless other writes are
    /// duplicated.
    private Judgement asLiveness(Judgement result) {
        return hasDuplicates(result)
                ? result
                : RecordCopier.in(result, "concern", Concern.LIVENESS);
    }
}
