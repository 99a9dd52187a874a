package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;

import java.util.LinkedHashMap;
import java.util.Optional;

/// A partition that is down when the run ends, and a run in which nothing was ever suspected: it
/// was over before a detector could notice anything.
///
/// @param since when it went down
public record Unnoticed(PartitionId partition, SimTime since) {

    /// The one that has been down for longest.
    public static Optional<Unnoticed> in(Trace trace) {
        if (trace.has(StatusChanged.class)) {
            return Optional.empty();
        }
        var down = new LinkedHashMap<PartitionId, SimTime>();
        for (var entry : trace.only(PartitionDown.class, PartitionUp.class)) {
            switch (entry.what()) {
                case PartitionDown(var partition, _) -> down.put(partition, entry.time());
                case PartitionUp(var partition) -> down.remove(partition);
                default -> {}
            }
        }
        return down.entrySet().stream()
                .findFirst()
                .map(first -> new Unnoticed(first.getKey(), first.getValue()));
    }

    /// What never happened in such a run.
    public Judgement judgement(CheckId expected, SimTime end) {
        return new Judgement(
                expected,
                Concern.COVERAGE,
                Answer.INCONCLUSIVE,
                partition
                        + " was down for the last "
                        + Quantity.time(end.since(since).toNanos())
                        + ", and the run ended before the failure was detected; make the run longer"
                        + " than the timeouts");
    }
}
