package io.faultline.model.replication;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.ReplicaObserved.KeyLost;

/// The ground-truth number of replicas of each key. Actors cannot read it; it only records in the
/// trace when a key loses its last replica.
final class ReplicaCounts {

    private final int[] countsByKey;

    ReplicaCounts(int keys) {
        this.countsByKey = new int[keys];
    }

    void addReplica(int key) {
        countsByKey[key]++;
    }

    void remove(int key) {
        countsByKey[key]--;
        if (countsByKey[key] == 0) {
            Kronos.observe(new KeyLost(key));
        }
    }
}
