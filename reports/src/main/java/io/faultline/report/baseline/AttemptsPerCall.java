package io.faultline.report.baseline;

import io.faultline.model.history.DependencyTraffic;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.timeline.Interval;

import java.util.List;
import java.util.stream.Collectors;

/// Measures how much retries amplify the load. The diagnosis of a metastable failure and the report
/// of an outage both use it.
///
/// @param calls those of the clients. Only requests count, as in the baseline of a run
/// @param endNanos the end of the run
public record AttemptsPerCall(List<TimedCall> calls, long endNanos) {

    /// The attempts that were sent in a period, for each request that began in it. The attempts of
    /// clients are compared with their requests, and those of a service with the requests of all
    /// clients.
    public double of(List<DependencyTraffic> traffic, Interval period) {
        var senders = traffic.stream().map(it -> it.series().caller()).collect(Collectors.toSet());
        var own = calls.stream().filter(it -> senders.contains(it.client())).toList();
        long requests =
                (own.isEmpty() ? calls : own)
                        .stream()
                                .filter(it -> it.isRequest() && period.contains(it.fromNanos()))
                                .count();
        long attempts =
                traffic.stream()
                        .flatMap(it -> it.series().attempts(endNanos))
                        .filter(it -> period.contains(it.sentAt()))
                        .count();
        return (double) attempts / Math.max(1, requests);
    }
}
