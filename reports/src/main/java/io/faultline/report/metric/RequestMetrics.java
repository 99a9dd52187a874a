package io.faultline.report.metric;

import static io.faultline.report.metric.EventMetricBuilder.selectAll;

import io.faultline.model.assembly.UnansweredRequests;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.OpenRequest;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.RequestObserved.AnswerUnwanted;
import io.faultline.model.observation.RequestObserved.BreakerChanged;
import io.faultline.model.observation.RequestObserved.BreakerState;
import io.faultline.model.observation.RequestObserved.FailureCause;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.model.observation.RequestObserved.RequestShed;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Computes the metrics of simulated client requests from a run's trace: offered load, retries,
/// late responses, rejected operations and the time that circuit breakers stay open.
final class RequestMetrics {

    private RequestMetrics() {}

    /// Counts the requests that failed, or that count as failed when the run ends.
    static Supplier<Tally> failures(TagFilter filter, Supplier<Tally> ended) {
        return () ->
                new Tally(
                        ended.get().count()
                                + (filter.is(Tag.GIVING_UP, FailureCause.TIMED_OUT)
                                        ? unanswered(filter, UnansweredRequests::failed).count()
                                        : 0));
    }

    /// Adds to the latencies of answered requests the age of those that are still waiting, if they
    /// are overdue or have waited for longer than any of these took. A younger one is merely in
    /// flight.
    ///
    /// @param ofOperations whether the requests of clients without a timeout are meant
    static Supplier<Samples> latency(
            TagFilter filter, Supplier<Samples> answered, boolean ofOperations) {
        return () -> {
            var unanswered = UnansweredRequests.in(filter.trace());
            var ended = answered.get();
            long slo = unanswered.slo().toNanos();
            long inFlight = ended.isEmpty() ? slo : Math.min(slo, ended.percentile(100));
            var waiting =
                    unanswered.open().stream()
                            .filter(it ->
                                    it.isOperation() == ofOperations
                                            && takes(filter, unanswered, it))
                            .mapToLong(it -> unanswered.age(it).toNanos())
                            .filter(age -> age > inFlight)
                            .toArray();
            if (waiting.length == 0) {
                return ended;
            }
            var all = Samples.of(waiting);
            all.add(ended);
            return all;
        };
    }

    private static Stream<OpenRequest> unanswered(
            TagFilter filter, Function<UnansweredRequests, List<OpenRequest>> which) {
        var unanswered = UnansweredRequests.in(filter.trace());
        return which.apply(unanswered).stream().filter(it -> takes(filter, unanswered, it));
    }

    /// A request that is still waiting belongs to every phase that it has waited in.
    private static boolean takes(
            TagFilter filter, UnansweredRequests unanswered, OpenRequest request) {
        return filter.overlap(request.since().nanos(), unanswered.end().nanos()) > 0
                && filter.takes(request.partition());
    }

    /// Counts client attempts, including retries. They are counted when the request or the run
    /// ends.
    static Supplier<Tally> attemptCount(TagFilter filter) {
        var count = new long[1];
        onAttempts(filter, attempts -> count[0] += attempts);
        return () ->
                new Tally(
                        count[0]
                                + unanswered(filter, UnansweredRequests::overdue)
                                        .mapToLong(OpenRequest::attempts)
                                        .sum());
    }

    /// Measures the fraction r of attempts that are retries. Load amplification is 1 / (1 - r).
    static Supplier<Ratio> retryFraction(TagFilter filter) {
        var repeated = new long[1];
        var sent = new long[1];
        onAttempts(
                filter,
                attempts -> {
                    sent[0] += attempts;
                    repeated[0] += Math.max(0, attempts - 1);
                });
        return () -> {
            var waiting =
                    unanswered(filter, UnansweredRequests::overdue)
                            .filter(it -> !it.isOperation())
                            .mapToLong(OpenRequest::attempts)
                            .summaryStatistics();
            return new Ratio(
                    repeated[0] + waiting.getSum() - waiting.getCount(),
                    sent[0] + waiting.getSum());
        };
    }

    private static void onAttempts(TagFilter filter, IntConsumer reader) {
        var course = filter.course();
        course.on(RequestAnswered.class)
                .then((entry, answered) -> {
                    if (filter.takes(entry, answered.partition())) {
                        reader.accept(answered.attempts());
                    }
                });
        course.on(RequestFailed.class)
                .then((entry, failed) -> {
                    if (filter.takes(entry, failed.partition())) {
                        reader.accept(failed.attempts());
                    }
                });
    }

    /// Measures the fraction of responses that arrived after the client had stopped waiting.
    static Supplier<Ratio> lateResponseFraction(TagFilter filter) {
        var late = selectAll(AnswerUnwanted.class, AnswerUnwanted::partition).in(filter);
        var inTime = selectAll(RequestAnswered.class, RequestAnswered::partition).in(filter);
        return () -> new Ratio(late.get().count(), late.get().count() + inTime.get().count());
    }

    /// Counts operations that shards rejected or shed.
    static Supplier<Tally> rejectedOperations(TagFilter filter) {
        var rejected = selectAll(OperationRejected.class, OperationRejected::partition).in(filter);
        var shed = selectAll(RequestShed.class, RequestShed::partition).in(filter);
        return () -> new Tally(rejected.get().count() + shed.get().count());
    }

    /// Identifies the circuit breaker that the clients on one node keep for one shard.
    private record Breaker(PartitionId partition, NodeId clientNode) {}

    /// Measures how long circuit breakers took to close again, including half-open trials.
    static Supplier<Samples> breakerOpenTime(TagFilter filter) {
        var open =
                new IntervalTracker<Breaker>(
                        filter, (breaker, since) -> filter.isAt(breaker.partition()));
        var course = filter.course();
        course.on(BreakerChanged.class)
                .then((entry, changed) ->
                        open.update(
                                new Breaker(changed.partition(), changed.clients()),
                                changed.to() != BreakerState.CLOSED,
                                entry));
        return open;
    }
}
