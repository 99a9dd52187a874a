package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;

/// Trace events about durability on the nodes' disks: acknowledged data that was lost, corrupt
/// journals and stalled file calls.
public sealed interface DiskObserved extends OfPart {

    /// @param journal the journal that should have held the data
    /// @param answers the number of lost acknowledgements
    @Definition("a node restarts, and its disk lacks data that the node had already acknowledged")
    @Sentence(
            about = STATUS,
            value = "{node} has lost {answers acknowledgement} that {journal} had not made durable")
    record AnswersForgotten(NodeId node, String journal, int answers) implements DiskObserved {

        /// Whether the lost data is election state: votes and log entries.
        public boolean isElectionState() {
            return journal.endsWith(".election.journal");
        }
    }

    /// @param call such as `write` or `rename`
    @Definition(
            "a program's file call stalls shortly before a kill or crash, so that the fault falls"
                    + " between two file calls")
    @Sentence(about = STATUS, value = "{node} stalls before the {call} of {file}")
    record FileCallStalled(NodeId node, String call, String file) implements DiskObserved {}

    /// A restarted node finds a journal corrupt. The actor that wrote it stops participating.
    @Definition(
            "a node restarts and finds its stored data corrupt; it rejects every request that needs"
                    + " the data")
    @Sentence(
            about = STATUS,
            value = "{node} cannot read {journal} and rejects every request that needs it")
    record JournalRefused(NodeId node, String journal) implements DiskObserved {}
}
