package io.faultline.report.metric;

import io.faultline.report.metric.ResponseWait.Ending;

import java.util.Arrays;
import java.util.List;

/// Computes latency, error rate and outage metrics from the calls that client programs made in a
/// run. All metrics of a run share one instance, which caches the timed calls until the trace
/// grows.
final class CallStatistics {

    private List<ResponseWait> calls = List.of();
    private int entriesRead = -1;

    /// The calls of the selected clients and operations, in any phase.
    private List<ResponseWait> selectedCalls(TagFilter filter) {
        var trace = filter.trace();
        if (entriesRead != trace.size()) {
            entriesRead = trace.size();
            calls =
                    ResponseWait.in(
                            filter.course().clientHistory().timedCalls(filter.end().nanos()),
                            filter.end(),
                            filter.isOver());
        }
        if (filter.value(Tag.NODE).isEmpty() && filter.value(Tag.OPERATION).isEmpty()) {
            return calls;
        }
        return calls.stream()
                .filter(call -> filter.is(Tag.NODE, call.client()))
                .filter(call -> filter.is(Tag.OPERATION, call.operation()))
                .toList();
    }

    /// A call belongs to the phase of its invocation, so one that hangs cannot leave that phase.
    List<ResponseWait> callsInvokedInPhase(TagFilter filter) {
        var selected = selectedCalls(filter);
        if (filter.isWhole()) {
            return selected;
        }
        return selected.stream().filter(call -> filter.takes(call.from())).toList();
    }

    Samples latencySamples(TagFilter filter) {
        var samples = new Samples();
        callsInvokedInPhase(filter)
                .forEach(call -> samples.add(call.until().nanos() - call.from().nanos()));
        return samples;
    }

    Tally countCalls(TagFilter filter, Ending ending) {
        long count = 0;
        for (var call : callsInvokedInPhase(filter)) {
            count += call.endingBy(filter.stated().end()) == ending ? 1 : 0;
        }
        return new Tally(count);
    }

    Ratio errorRate(TagFilter filter) {
        long failed = countCalls(filter, Ending.FAILED).count();
        return new Ratio(failed, failed + countCalls(filter, Ending.ANSWERED).count());
    }

    /// The periods in which any call is waiting, divided at each response.
    Samples responseGaps(TagFilter filter) {
        var selected = selectedCalls(filter);
        var responses = new long[selected.size()];
        int count = 0;
        for (var call : selected) {
            if (call.ending() == Ending.ANSWERED) {
                responses[count++] = call.until().nanos();
            }
        }
        Arrays.sort(responses, 0, count);
        var gaps = new Samples();
        int next = 0;
        int call = 0;
        while (call < selected.size()) {
            long from = selected.get(call).from().nanos();
            long until = from;
            while (call < selected.size() && selected.get(call).from().nanos() <= until) {
                until = Math.max(until, selected.get(call++).until().nanos());
            }
            while (next < count && responses[next] <= until) {
                addIfPositive(filter.overlap(from, responses[next]), gaps);
                from = Math.max(from, responses[next++]);
            }
            addIfPositive(filter.overlap(from, until), gaps);
        }
        return gaps;
    }

    private static void addIfPositive(long nanos, Samples gaps) {
        if (nanos > 0) {
            gaps.add(nanos);
        }
    }
}
