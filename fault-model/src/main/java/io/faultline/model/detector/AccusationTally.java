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

    private final int needed;
    private final int[] watched;
    private final Finding[] own;
    private final boolean[] isSettled; // set by a quorum, cleared by a new finding
    private final List<Map<PartitionId, Long>> others = new ArrayList<>(); // order is irrelevant

    /// @param needed how many other monitors must also accuse a shard
    /// @param watched the ranks of the watched shards
    AccusationTally(int needed, int[] watched) {
        this.needed = needed;
        this.watched = watched;
        this.own = new Finding[watched.length];
        this.isSettled = new boolean[watched.length];
        for (int at = 0; at < watched.length; at++) {
            others.add(new HashMap<>());
        }
        forget();
    }

    void forget() {
        Arrays.fill(own, Finding.ALIVE);
        others.forEach(Map::clear);
    }

    void find(int at, Finding finding) {
        own[at] = finding;
        isSettled[at] = false;
    }

    /// Marks a shard as decided by the quorum, and returns this monitor's own finding.
    Finding settle(int at) {
        isSettled[at] = true;
        return own[at];
    }

    /// Whether this monitor needs no other accusations.
    boolean decidesAlone() {
        return needed == 0;
    }

    /// The shards that this monitor accuses.
    List<PartitionId> accused() {
        var accused = new ArrayList<PartitionId>();
        for (int at = 0; at < own.length; at++) {
            if (own[at] != Finding.ALIVE) {
                accused.add(new PartitionId(watched[at]));
            }
        }
        return accused;
    }

    /// Records another monitor's accusations, replacing its earlier ones.
    ///
    /// @param until when they expire
    /// @return the indexes in `watched` of the shards that now have a quorum of accusers
    List<Integer> hear(Message.Accused said, long now, long until) {
        var agreed = new ArrayList<Integer>();
        for (int at = 0; at < own.length; at++) {
            if (said.accused().contains(new PartitionId(watched[at]))) {
                others.get(at).put(said.partition(), until);
                if (own[at] != Finding.ALIVE
                        && !isSettled[at]
                        && others.get(at).values().stream().filter(end -> end > now).count()
                                >= needed) {
                    agreed.add(at);
                }
            } else {
                others.get(at).remove(said.partition());
            }
        }
        return agreed;
    }
}
