package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.STATUS;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;

/// What is observed of what nodes store before or after they answer.
public sealed interface DiskObserved extends OfPart {

    /// @param journal in which it would be
    /// @param answers how many
    @Definition("a node restarts, and its disk lacks data that the node had already acknowledged")
    @Sentence(
            about = STATUS,
            value = "{node} has lost {answers acknowledgement} that {journal} had not made durable")
    record AnswersForgotten(NodeId node, String journal, int answers) implements DiskObserved {

        /// Whether a member had given them that elects leaders: votes, and entries of the log.
        public boolean areOfMember() {
            return journal.endsWith(".election.journal");
        }
    }

    /// @param call such as `write` or `rename`
    @Definition(
            "a program's file call stalls shortly before a kill or crash, so that the fault falls"
                    + " between two file calls")
    @Sentence(about = STATUS, value = "{node} stalls before the {call} of {file}")
    record FileCallStalled(NodeId node, String call, String file) implements DiskObserved {}

    /// A node has started again, and finds what it has stored to be corrupt. The actor that stored
    /// it takes no part from now on.
    @Definition(
            "a node restarts and finds its stored data corrupt; it rejects every request that needs"
                    + " the data")
    @Sentence(
            about = STATUS,
            value = "{node} cannot read {journal} and rejects every request that needs it")
    record JournalRefused(NodeId node, String journal) implements DiskObserved {}
}
