package io.faultline.report.metric;

import io.faultline.report.metric.ResponseWait.Ending;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Computes latency, error rate and outage metrics from the calls that client programs made in a
/// run. All metrics of a run share one instance, which caches the timed calls until the trace
/// grows.
final class CallStatistics {

    private List<ResponseWait> calls = List.of();
    private int entriesRead = -1;

    /// The calls of the selected clients and operations, in any phase.
    private List<ResponseWait> selectedCalls(Sieve sieve) {
        var trace = sieve.trace();
        if (entriesRead != trace.size()) {
            entriesRead = trace.size();
            calls =
                    ResponseWait.in(
                            sieve.course().clientHistory().timedCalls(sieve.end().nanos()),
                            sieve.end(),
                            sieve.isOver());
        }
        if (sieve.value(Tag.NODE).isEmpty() && sieve.value(Tag.OPERATION).isEmpty()) {
            return calls;
        }
        var selected = new ArrayList<ResponseWait>();
        for (var call : calls) {
            if (sieve.is(Tag.NODE, call.client()) && sieve.is(Tag.OPERATION, call.operation())) {
                selected.add(call);
            }
        }
        return selected;
    }

    /// A call belongs to the phase of its invocation, so one that hangs cannot leave that phase.
    List<ResponseWait> callsInvokedInPhase(Sieve sieve) {
        var selected = selectedCalls(sieve);
        if (sieve.value(Tag.DURING).isEmpty()) {
            return selected;
        }
        var invoked = new ArrayList<ResponseWait>();
        for (var call : selected) {
            if (sieve.takes(call.from())) {
                invoked.add(call);
            }
        }
        return invoked;
    }

    Samples latencySamples(Sieve sieve) {
        var samples = new Samples();
        callsInvokedInPhase(sieve)
                .forEach(call -> samples.add(call.until().nanos() - call.from().nanos()));
        return samples;
    }

    Tally countCalls(Sieve sieve, Ending ending) {
        return new Tally(count(callsInvokedInPhase(sieve), ending));
    }

    private static long count(List<ResponseWait> calls, Ending ending) {
        long count = 0;
        for (var call : calls) {
            count += call.ending() == ending ? 1 : 0;
        }
        return count;
    }

    /// The calls of an extension may raise the rate, but not dilute it: otherwise the settings that
    /// recover more slowly would seem to fail less.
    Ratio errorRate(Sieve sieve) {
        var invoked = new ArrayList<>(callsInvokedInPhase(sieve));
        var whole = errorRate(invoked);
        invoked.removeIf(it -> !sieve.isPlanned(it.from()));
        var planned = errorRate(invoked);
        return !planned.isEmpty() && planned.share() > whole.share() ? planned : whole;
    }

    private static Ratio errorRate(List<ResponseWait> calls) {
        long failed = count(calls, Ending.FAILED);
        return new Ratio(failed, failed + count(calls, Ending.ANSWERED));
    }

    /// The periods in which any call is waiting, divided at each response.
    Samples responseGaps(Sieve sieve) {
        var responses = new TreeSet<Long>();
        var selected = selectedCalls(sieve);
        for (var call : selected) {
            if (call.ending() == Ending.ANSWERED) {
                responses.add(call.until().nanos());
            }
        }
        var gaps = new Samples();
        long from = 0;
        long until = 0;
        for (var call : selected) {
            if (call.from().nanos() > until) {
                splitAtResponses(from, until, responses.subSet(from, until), sieve, gaps);
                from = call.from().nanos();
            }
            until = Math.max(until, call.until().nanos());
        }
        splitAtResponses(from, until, responses.subSet(from, until), sieve, gaps);
        return gaps;
    }

    private static void splitAtResponses(
            long from, long until, Iterable<Long> responses, Sieve sieve, Samples gaps) {
        long start = from;
        for (long response : responses) {
            addIfPositive(sieve.overlap(start, response), gaps);
            start = response;
        }
        addIfPositive(sieve.overlap(start, until), gaps);
    }

    private static void addIfPositive(long nanos, Samples gaps) {
        if (nanos > 0) {
            gaps.add(nanos);
        }
    }
}
