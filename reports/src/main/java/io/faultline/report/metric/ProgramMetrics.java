package io.faultline.report.metric;

import static io.faultline.report.metric.MetricDefinition.fraction;
import static io.faultline.report.metric.MetricDefinition.ofCount;
import static io.faultline.report.metric.MetricDefinition.ofLatency;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.model.RegexLiteral;
import io.faultline.model.history.AttemptSeries;
import io.faultline.model.history.Listing;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.metric.Metric.Family;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The built-in metrics that exist only for runs of real programs: client latency, outage length,
/// error rate, the latency of single attempts, and printed lines. The first three are computed from
/// the calls that client programs log to their output.
public enum ProgramMetrics implements Metric {
    CLIENT_LATENCY(
            "time from a program's call until its response. A failed call counts as if it were"
                    + " retried: until the client's next call of that operation succeeds. A call"
                    + " that never returns counts until its client or the run ends",
            ofLatency(Tag.OF_CALL, filter -> () -> filter.calls().latencySamples(filter))),
    SUCCESS_GAP(
            "time during which programs wait for a response, or retry failed calls, and no call"
                    + " succeeds; its maximum is the longest outage. Excludes idle time",
            ofLatency(Tag.OF_CALL, filter -> () -> filter.calls().responseGaps(filter))),
    ERROR_RATE(
            "fraction of calls that were refused, had no answer, or had been pending for 10 s or"
                + " more when their client or the stated phases ended; in a model, the fraction of"
                + " requests that `requests.failed` counts",
            fraction(Tag.OF_CALL, ProgramMetrics::errorRate)),
    ATTEMPT_LATENCY(
            "time from a request that a program or client writes to a TCP connection until the"
                + " first byte of the response, or until the connection ends. Each retry is another"
                + " attempt. Excludes the traffic among replicas",
            ofLatency(
                    List.of(Tag.DURING, Tag.FROM, Tag.TO, Tag.ATTEMPT),
                    filter -> () -> attempts(filter))),
    VISIBILITY_LATENCY(
            "time from the acknowledgement of a declared client's write until its `list` has it,"
                + " and likewise its `copy`. A write that never appears counts until the last read."
                + " Measured if writes are seen to be deferred, or if a threshold, goal or cost"
                + " names it. A write belongs to the phase of its acknowledgement",
            ofLatency(List.of(Tag.DURING, Tag.NODE), filter -> () -> visibility(filter))),

    LINES_PRINTED(
            "lines that programs printed; measured only if a threshold, goal or cost names it",
            ofCount(List.of(Tag.DURING, Tag.NODE, Tag.LINE), ProgramMetrics::printedLines));

    private final String key = Kind.name(this).replace('-', '.');
    private final String description;
    private final MetricDefinition<?> measure;

    ProgramMetrics(String description, MetricDefinition<?> measure) {
        this.description = description;
        this.measure = measure;
    }

    private static Supplier<Ratio> errorRate(TagFilter filter) {
        if (filter.isOfPrograms() || !filter.course().has(PartitionPlaced.class)) {
            return () -> filter.calls().errorRate(filter);
        }
        var failed = Metrics.REQUESTS_FAILED.measure(filter);
        var answered = Metrics.REQUESTS_ANSWERED.measure(filter);
        return () -> {
            long errors = ((Tally) failed.get()).count();
            return new Ratio(errors, errors + ((Tally) answered.get()).count());
        };
    }

    /// The metrics of client calls, two of which the model has too.
    public static List<Metric> callMetrics() {
        return List.of(
                CLIENT_LATENCY,
                SUCCESS_GAP,
                ERROR_RATE,
                Metrics.REQUESTS_ANSWERED,
                Metrics.REQUESTS_FAILED);
    }

    /// All metrics that describe what programs do.
    public static List<Metric> availableMetrics() {
        return Stream.concat(
                        callMetrics().stream(),
                        Stream.of(ATTEMPT_LATENCY, VISIBILITY_LATENCY, LINES_PRINTED))
                .toList();
    }

    /// The attempts of one program to another that ended in one way.
    public static Part attempts(String caller, String callee, AttemptSeries.Outcome outcome) {
        return new Part(
                ATTEMPT_LATENCY,
                Map.of(Tag.FROM, caller, Tag.TO, callee, Tag.ATTEMPT, Kind.name(outcome)));
    }

    private static Samples attempts(TagFilter filter) {
        var samples = new Samples();
        filter.course().clientHistory().requests().dependencies().stream()
                .filter(it -> !it.isAmongReplicas())
                .filter(it ->
                        filter.is(Tag.FROM, it.caller())
                                || filter.is(Tag.FROM, it.series().caller()))
                .filter(it ->
                        filter.is(Tag.TO, it.callee()) || filter.is(Tag.TO, it.series().callee()))
                .flatMap(it -> it.series().attempts(filter.end().nanos()))
                .filter(it ->
                        filter.is(Tag.ATTEMPT, it.outcome())
                                && filter.takes(new SimTime(it.sentAt())))
                .forEach(it -> samples.add(it.latencyNanos()));
        return samples;
    }

    private static Samples visibility(TagFilter filter) {
        var samples = new Samples();
        var history = filter.course().clientHistory();
        history.requests().listings().stream()
                .map(Listing::client)
                .distinct()
                .filter(it -> filter.is(Tag.NODE, it))
                .flatMap(it -> WriteVisibility.of(it, history, filter.end().nanos()).stream())
                .filter(WriteVisibility::isWatched)
                .flatMap(it -> it.load().stream())
                .filter(it -> filter.takes(new SimTime(it.acknowledgedAt())))
                .forEach(it -> samples.add(it.delayNanos()));
        return samples;
    }

    private static Supplier<Tally> printedLines(TagFilter filter) {
        var count = new long[1];
        Predicate<String> isMeant =
                filter.value(Tag.LINE).map(RegexLiteral::predicateFor).orElse(_ -> true);
        filter.course()
                .on(Printed.class)
                .then((entry, printed) -> {
                    if (filter.takes(entry)
                            && filter.is(Tag.NODE, entry.actor())
                            && isMeant.test(printed.line())) {
                        count[0]++;
                    }
                });
        return () -> new Tally(count[0]);
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Family family() {
        return measure.family();
    }

    @Override
    public List<Tag> tags() {
        return measure.tags();
    }

    @Override
    public Supplier<? extends Measurement> measure(TagFilter filter) {
        return measure.begin().apply(filter);
    }
}
