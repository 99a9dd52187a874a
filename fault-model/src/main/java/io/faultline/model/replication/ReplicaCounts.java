package io.faultline.model.replication;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.ReplicaObserved.KeyLost;

/// The ground-truth number of replicas of each key. Actors cannot read it; it only records in the
/// trace when a key loses its last replica.
final class ReplicaCounts {

    private final int[] replicas;

    ReplicaCounts(int keys) {
        this.replicas = new int[keys];
    }

    void add(int key) {
        replicas[key]++;
    }

    void remove(int key) {
        replicas[key]--;
        if (replicas[key] == 0) {
            Kronos.observe(new KeyLost(key));
        }
    }
}
