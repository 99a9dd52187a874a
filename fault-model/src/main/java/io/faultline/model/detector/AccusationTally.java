package io.faultline.model.detector;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.Message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One failure monitor's tally of accusations, for deciding by quorum that a shard has failed.
///
/// For each watched shard it holds the monitor's own finding, and the unexpired accusations that
/// other monitors have reported. It uses no clock or network.
final class AccusationTally {

    private final int requiredAccusations;
    private final int[] watchedShards;
    private final Finding[] ownFindings;
    private final boolean[] hasReachedQuorum; // set by a quorum, cleared by a new finding
    private final List<Map<PartitionId, Long>> peerAccusations =
            new ArrayList<>(); // order is irrelevant

    /// @param requiredAccusations how many other monitors must also accuse a shard
    /// @param watchedShards the ranks of the watched shards
    AccusationTally(int requiredAccusations, int[] watchedShards) {
        this.requiredAccusations = requiredAccusations;
        this.watchedShards = watchedShards;
        this.ownFindings = new Finding[watchedShards.length];
        this.hasReachedQuorum = new boolean[watchedShards.length];
        for (int at = 0; at < watchedShards.length; at++) {
            peerAccusations.add(new HashMap<>());
        }
        reset();
    }

    void reset() {
        Arrays.fill(ownFindings, Finding.ALIVE);
        peerAccusations.forEach(Map::clear);
    }

    void recordFinding(int at, Finding finding) {
        ownFindings[at] = finding;
        hasReachedQuorum[at] = false;
    }

    /// Marks a shard as decided by the quorum, and returns this monitor's own finding.
    Finding markDecided(int at) {
        hasReachedQuorum[at] = true;
        return ownFindings[at];
    }

    /// Whether this monitor needs no other accusations.
    boolean decidesWithoutQuorum() {
        return requiredAccusations == 0;
    }

    /// The shards that this monitor accuses.
    List<PartitionId> accusedShards() {
        var accused = new ArrayList<PartitionId>();
        for (int at = 0; at < ownFindings.length; at++) {
            if (ownFindings[at] != Finding.ALIVE) {
                accused.add(new PartitionId(watchedShards[at]));
            }
        }
        return accused;
    }

    /// Records another monitor's accusations, replacing its earlier ones.
    ///
    /// @param until when they expire
    /// @return the indexes in `watchedShards` of the shards that now have a quorum of accusers
    List<Integer> recordAccusations(Message.Accused said, long now, long until) {
        var agreed = new ArrayList<Integer>();
        for (int at = 0; at < ownFindings.length; at++) {
            if (said.accused().contains(new PartitionId(watchedShards[at]))) {
                peerAccusations.get(at).put(said.partition(), until);
                if (ownFindings[at] != Finding.ALIVE
                        && !hasReachedQuorum[at]
                        && peerAccusations.get(at).values().stream()
                                        .filter(end -> end > now)
                                        .count()
                                >= requiredAccusations) {
                    agreed.add(at);
                }
            } else {
                peerAccusations.get(at).remove(said.partition());
            }
        }
        return agreed;
    }
}
