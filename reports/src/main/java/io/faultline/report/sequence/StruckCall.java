package io.faultline.report.sequence;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.fault.LostReply;
import io.faultline.model.fault.LostRequest;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.CallObserved.CallSent;
import io.faultline.model.runtime.net.CallLog;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.RunTimeline;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A call whose request or reply was lost, or at which another fault was aimed.
///
/// @param entry its request or reply
/// @param fault the aimed fault; empty for a loss
/// @param retry the trace index at which the caller sent the same bytes again
public record StruckCall(Trace.Entry entry, Optional<FaultPeriod> fault, Optional<Integer> retry) {
    private static final int MAX_DESCRIBED = 3;
    private static final Set<String> LOSSES =
            Set.of(Kind.name(LostRequest.class), Kind.name(LostReply.class));

    /// Those of a run, in order.
    static List<StruckCall> in(Trace trace, RunTimeline timeline) {
        if (!trace.has(CallSent.class)) {
            return List.of();
        }
        var faults = new TreeMap<Integer, Optional<FaultPeriod>>();
        for (var fault : timeline.injections()) {
            int cause = trace.get(fault.entry()).cause();
            if (fault.tookEffect()
                    && !LOSSES.contains(fault.kind())
                    && cause >= 0
                    && trace.get(cause).what() instanceof CallObserved) {
                faults.putIfAbsent(cause, Optional.of(fault));
            }
        }
        Annotation.in(trace, CallLog.Lost.class)
                .forEach(it -> faults.put(it.entry().index(), Optional.empty()));
        var retries =
                Annotation.in(trace, CallLog.Repeated.class).stream()
                        .collect(
                                Collectors.toMap(
                                        it -> it.entry().index(), it -> it.value().entry()));
        return faults.entrySet().stream()
                .map(it ->
                        new StruckCall(
                                trace.get(it.getKey()),
                                it.getValue(),
                                Optional.ofNullable(retries.get(it.getKey()))))
                .toList();
    }

    /// A sentence for each of the last few of a run.
    public static List<String> describeAll(Trace trace, RunTimeline timeline) {
        var all = in(trace, timeline);
        int omitted = Math.max(0, all.size() - MAX_DESCRIBED);
        return Stream.concat(
                        Stream.of(
                                        "faults at "
                                                + Quantity.count(omitted, "earlier call")
                                                + ", then:")
                                .filter(_ -> omitted > 0),
                        all.stream().skip(omitted).map(StruckCall::sentence))
                .toList();
    }

    CallObserved call() {
        return (CallObserved) entry.what();
    }

    /// For example `api lost the reply to POST payments/charges, and sent it again`.
    String sentence() {
        var call = call();
        boolean isReply = call instanceof CallAnswered;
        int path = call.call().indexOf(' ') + 1;
        var name =
                call.call().startsWith("/", path)
                        ? call.call().substring(0, path) + call.to() + call.call().substring(path)
                        : "'%s' on %s".formatted(call.call(), call.to());
        var event =
                fault.map(it ->
                                "%s%s after %s"
                                        .formatted(
                                                it.kind(),
                                                it.hosts().isEmpty()
                                                        ? ""
                                                        : " of " + String.join(", ", it.hosts()),
                                                isReply
                                                        ? "%s's call %s was answered"
                                                                .formatted(call.from(), name)
                                                        : call.from() + " sent " + name))
                        .orElse(
                                "%s lost the %s %s"
                                        .formatted(
                                                call.from(),
                                                isReply ? "reply to" : "request",
                                                name));
        return Printable.sanitize(
                event
                        + retry.map(_ ->
                                        (fault.isPresent() ? "; " + call.from() : ", and")
                                                + " sent it again")
                                .orElse(""));
    }
}
