package io.faultline.report.diagnosis;

import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.report.course.Course;
import io.faultline.report.text.Ranks;
import io.faultline.report.verdict.GroundTruthBased;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Diagnoses shards that are down when the run ends in a system that has no mechanism to notice: no
/// failure detector, barrier or synchronisation, and no members that monitor each other.
@Definition(
        "shards are down at the end of the run, and nothing would detect it\n"
            + "shards are down when the run ends, and the system has no mechanism that would detect"
            + " it: no detector, barrier, ghosts or script, and no members that monitor each other")
public record Abandoned() implements Diagnosis, GroundTruthBased {

    @Override
    public Optional<String> grave(String subtype) {
        return Optional.of(description());
    }

    @Override
    public Optional<String> grave(Finding finding) {
        return Optional.of(finding.sentence());
    }

    /// The evidence: the shards that are down when the run ends.
    ///
    /// @param down the entry at which each shard went down, in order
    public record Left(List<Integer> down) implements Certificate {

        @Override
        public boolean verify(Trace trace) {
            return !down.isEmpty()
                    && down.equals(
                            shardsDownAtEnd(trace).values().stream()
                                    .map(Trace.Entry::index)
                                    .sorted()
                                    .toList());
        }

        @Override
        public List<Fact> facts() {
            return down.stream()
                    .map(entry -> new Fact(entry, "the shard goes down permanently"))
                    .toList();
        }
    }

    @Override
    public List<Finding> find(History history) {
        if (history.circumstances().noticed()) {
            return List.of();
        }
        var left = shardsDownAtEnd(history.trace());
        if (left.isEmpty()) {
            return List.of();
        }
        var down = left.values().stream().map(Trace.Entry::index).sorted().toList();
        var first = history.trace().get(down.getFirst());
        return List.of(
                new Finding(
                        name(),
                        first.time(),
                        history.circumstances().end(),
                        first.index(),
                        Ranks.inWords(left.keySet())
                                + (left.size() == 1 ? " is" : " are")
                                + " down at the end of the run, and nothing would detect it",
                        new Left(down)));
    }

    /// The shards that are down at the end of a trace, with the entry at which each went down.
    private static SortedMap<PartitionId, Trace.Entry> shardsDownAtEnd(Trace trace) {
        var down = new TreeMap<PartitionId, Trace.Entry>();
        var course = new Course(trace);
        course.on(PartitionDown.class)
                .then((at, it) -> {
                    if (it.cause() == DownCause.CRASHED || it.cause() == DownCause.STOPPED) {
                        down.put(it.partition(), at);
                    }
                });
        course.on(PartitionUp.class).then((_, it) -> down.remove(it.partition()));
        course.read();
        return down;
    }
}
