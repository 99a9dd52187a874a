package io.faultline.report.goal;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.report.diagnosis.Throughput;
import io.faultline.report.diagnosis.ThroughputShortfall;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// As many operations are completed in a second as before the first fault, but for a tenth and for
/// chance: a second is low if [Throughput] calls it so. One low second alone is taken for chance.
/// Two or more in a row are a dip. Random arrivals make dips too, so after the faults a dip counts
/// only if it is a significant [ThroughputShortfall], or if all the time since the last one that
/// counted is.
@Definition(
        "throughput is back at its baseline in every second: at least 90 % of the mean, or at most"
            + " three standard deviations below it. A single low second counts as noise, as do"
            + " several after the faults if random arrivals explain them in a run of that length."
            + " Overall throughput after the deadline must not be significantly below 90 %."
            + " Inconclusive if the baseline is too short")
public record ThroughputRestored() implements Goal {

    /// Low windows in a row.
    ///
    /// @param to the first window after them
    /// @param evidence for a shortfall from the last dip that counted to the end of the run
    private record Dip(int from, int to, boolean counts, double evidence) {}

    @Override
    public Optional<Need> need() {
        return Optional.of(Need.WORKLOAD);
    }

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        var found = Throughput.of(trace, aftermath.offered(), aftermath.end());
        if (found.isEmpty()) {
            return Reach.untold(
                    "no baseline: the check needs four seconds with enough operations before the"
                            + " first fault");
        }
        var throughput = found.get();
        var progress = new Reach.Progress(true);
        for (var dip : dips(throughput, aftermath)) {
            if (dip.counts) {
                progress.now(throughput.windowStart(dip.from), false);
                if (dip.to < throughput.windowCount()) {
                    progress.now(throughput.windowStart(dip.to), true);
                }
            }
        }
        return progress.reach();
    }

    /// Throughput may also stay low without any dip, and a late dip may or may not be chance.
    @Override
    public Judgement judge(Trace trace, Aftermath aftermath, SimTime due, String why) {
        var judgement = Goal.super.judge(trace, aftermath, due, why);
        if (judgement.answer() != Answer.HELD) {
            return judgement;
        }
        var throughput = Throughput.of(trace, aftermath.offered(), aftermath.end()).orElseThrow();
        var shortfall = shortfall(throughput, aftermath);
        int late =
                throughput.firstWindowFrom(due.isBefore(aftermath.end()) ? due : aftermath.end());
        if (aftermath.core().isWhole() && shortfall.staysLowFrom(late)) {
            return changed(
                    judgement,
                    Answer.VIOLATED,
                    "only %s of the baseline throughput after the deadline at %s"
                            .formatted(
                                    Quantity.share(shortfall.fractionOfBaselineFrom(late)), due));
        }
        return dips(throughput, aftermath).stream()
                .filter(dip ->
                        !dip.counts && dip.evidence > ThroughputShortfall.SUSPICIOUS_EVIDENCE)
                .filter(dip -> throughput.windowStart(dip.to).isAfter(due))
                .findFirst()
                .map(dip ->
                        changed(
                                judgement,
                                Answer.INCONCLUSIVE,
                                "throughput was low at %s, which may be noise; use a longer warmup and quiet phase to decide"
                                        .formatted(throughput.windowStart(dip.from))))
                .orElse(judgement);
    }

    private static Judgement changed(Judgement judgement, Answer answer, String finding) {
        return new Judgement(judgement.check(), judgement.concern(), answer, finding);
    }

    private static ThroughputShortfall shortfall(Throughput throughput, Aftermath aftermath) {
        return new ThroughputShortfall(
                throughput, aftermath.offered(), aftermath.core().total(), aftermath.end());
    }

    private static List<Dip> dips(Throughput throughput, Aftermath aftermath) {
        var shortfall = shortfall(throughput, aftermath);
        var dips = new ArrayList<Dip>();
        int from = throughput.baseline().end();
        int healed = throughput.firstWindowFrom(aftermath.healed());
        int since = Math.max(from, healed);
        while (from < throughput.windowCount()) {
            int to = from;
            while (throughput.isLowWindow(to)) {
                to++;
            }
            if (to > from && (to - from > 1 || throughput.isLowWindow(from - 1))) {
                double evidence =
                        shortfall.shortfallEvidence(
                                Math.min(since, from), throughput.windowCount());
                boolean counts =
                        evidence > ThroughputShortfall.SIGNIFICANT_EVIDENCE
                                || shortfall.isSignificant(from, to);
                if (!counts && from < healed) {
                    dips.add(new Dip(from, Math.min(to, healed), true, evidence));
                }
                dips.add(new Dip(from, to, counts, evidence));
                since = counts ? Math.max(since, to) : since;
            }
            from = to + 1;
        }
        return dips;
    }
}
