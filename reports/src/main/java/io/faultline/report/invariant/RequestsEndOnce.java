package io.faultline.report.invariant;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.report.course.Course;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// Checks the invariant that every client request ends exactly once, with a response or a failure.
/// Requests to a shard are numbered from 1, so a request that never ends leaves a gap. A gap is a
/// violation once it is older than the clients' total timeout over all retries.
final class RequestsEndOnce {

    /// The requests to one shard.
    private static final class Requests {
        private final BitSet finished = new BitSet();
        private final Map<Integer, Long> startTimes = new HashMap<>(); // looked up, never iterated
        private int firstUnfinished = 1; // all before it are over
    }

    private final Breaches breaches;
    private final Map<PartitionId, Requests> requestsByShard = new HashMap<>(); // never iterated
    private final Rules rules;

    RequestsEndOnce(Course course, Rules rules, Breaches breaches) {
        this.rules = rules;
        this.breaches = breaches;
        course.on(RequestAnswered.class)
                .then((entry, it) ->
                        onRequestEnded(entry, it.partition(), it.number(), it.latency().toNanos()));
        course.on(RequestFailed.class)
                .then((entry, it) ->
                        onRequestEnded(entry, it.partition(), it.number(), it.after().toNanos()));
    }

    private void onRequestEnded(Trace.Entry entry, PartitionId partition, long number, long took) {
        var requests = requestsByShard.computeIfAbsent(partition, _ -> new Requests());
        int it = Math.toIntExact(number);
        if (requests.finished.get(it)) {
            addViolation(entry, partition, number, "ended twice");
        }
        requests.finished.set(it);
        requests.startTimes.put(it, entry.time().nanos() - took);
        pruneFinished(requests);
        reportOverdueGap(entry, partition, requests);
    }

    private static void pruneFinished(Requests requests) {
        while (requests.finished.get(requests.firstUnfinished)) {
            requests.startTimes.remove(requests.firstUnfinished);
            requests.firstUnfinished++;
        }
    }

    /// Reports an overdue gap. The first unfinished request began before the next finished one.
    private void reportOverdueGap(Trace.Entry entry, PartitionId partition, Requests requests) {
        int next = requests.finished.nextSetBit(requests.firstUnfinished);
        if (next > 0
                && exceedsRequestTimeout(entry.time().nanos() - requests.startTimes.get(next))) {
            addViolation(entry, partition, requests.firstUnfinished, "never ended");
            requests.finished.set(requests.firstUnfinished);
            pruneFinished(requests);
        }
    }

    private boolean exceedsRequestTimeout(long nanos) {
        return rules.patience()
                .filter(most -> Duration.ofNanos(nanos).compareTo(most) > 0)
                .isPresent();
    }

    private void addViolation(Trace.Entry entry, PartitionId partition, long number, String what) {
        breaches.add(entry, "request %s to %s %s", number, partition, what);
    }
}
