package io.faultline.scenario.service;

import io.faultline.kernel.entity.Kronos;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Sends the requests that form a cluster to its first server, one after the other, and repeats
/// each until it succeeds, as an operator's script would.
final class ClusterSetup {
    /// The nanoseconds before a request is first repeated, and the longest delay.
    private static final long FIRST_DELAY = 50_000_000;

    private static final long LONGEST_DELAY = 2_000_000_000;

    private final Provisioner provisioner;
    private final Deque<LoginInterceptor.Provision> requests;
    private long delay = FIRST_DELAY;

    /// [Long#MAX_VALUE] while a request is in progress.
    private long due;

    ClusterSetup(Provisioner provisioner, List<LoginInterceptor.Provision> requests) {
        this.provisioner = provisioner;
        this.requests = new ArrayDeque<>(requests);
    }

    /// Sends the next request, if it is due. A server is idle many times a second.
    void serverIsIdle() {
        if (requests.isEmpty() || Kronos.currentTime() < due) {
            return;
        }
        due = Long.MAX_VALUE;
        provisioner.make(
                requests.getFirst(),
                refusal -> {
                    if (refusal.isEmpty()) {
                        requests.removeFirst();
                    }
                    delay = refusal.isEmpty() ? FIRST_DELAY : Math.min(2 * delay, LONGEST_DELAY);
                    due = Kronos.currentTime() + delay;
                });
    }
}
