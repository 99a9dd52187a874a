package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.history.Operation;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.SocketObserved.ConnectionFailed;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientCall.Status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The reads, the writes or the calls on one lock of a client. Each series must make progress by
/// itself: a service that can only be read has not recovered.
///
/// @param noun what one of the calls is called, such as `write`
/// @param attempts in order of their start
/// @param excused when the calls may wait although there is no fault, because a lock is held
record CallSeries(String client, String noun, List<Attempt> attempts, List<Interval> excused) {

    /// Reasons for a refusal that mean that the service is unavailable.
    private static final Pattern UNAVAILABLE =
            Pattern.compile(
                    "could not connect|ConnectException|Connection refused|connect timed out"
                            + "|NoRouteToHost|UnknownHost|status 5\\d\\d",
                    Pattern.CASE_INSENSITIVE);

    /// How a call ended.
    enum Ending {
        SUCCEEDED,
        /// The service said no, as it may to a conflicting update.
        DECLINED,
        FAILED,
        /// The client or the run ended first, or the client reported no outcome.
        UNKNOWN;

        boolean isResponse() {
            return this == SUCCEEDED || this == DECLINED;
        }
    }

    /// A call, and the time for which its client waited.
    record Attempt(ClientCall call, long from, long to, Ending ending) {
        long length() {
            return to - from;
        }
    }

    /// The series of a run, in order of their first calls.
    static List<CallSeries> in(Trace trace, long end) {
        var calls = ClientCall.in(trace);
        var reader = new AttemptReader(trace, calls, end);
        var series = new LinkedHashMap<List<String>, CallSeries>();
        for (var call : calls) {
            var noun = noun(call);
            series.computeIfAbsent(
                            List.of(call.client(), noun),
                            _ ->
                                    new CallSeries(
                                            call.client(),
                                            noun,
                                            new ArrayList<>(),
                                            isOfLock(call)
                                                    ? reader.held(call.object())
                                                    : List.of()))
                    .attempts
                    .add(reader.attempt(call));
        }
        series.values().forEach(it -> it.attempts.sort(Comparator.comparingLong(Attempt::from)));
        return List.copyOf(series.values());
    }

    private static boolean isOfLock(ClientCall call) {
        return call.kind().isOfLocks();
    }

    private static String noun(ClientCall call) {
        return switch (call.kind()) {
            case READ, CONTAINS, LIST, SCAN, BALANCES -> "read";
            case WRITE, SWAP, ADD, REMOVE, APPEND, TRANSFER, TRANSACTION -> "write";
            case TAKE -> "take";
            case ACQUIRE, RELEASE -> "call on lock " + call.object();
        };
    }

    /// The time of the last response until a given time; 0 if there was none.
    long lastResponse(long until) {
        return attempts.stream()
                .filter(it -> it.ending.isResponse() && it.to <= until)
                .mapToLong(Attempt::to)
                .max()
                .orElse(0);
    }

    /// Whether the calls already failed before the first fault and never worked, as for a standby.
    boolean neverWorked(long firstFault) {
        return attempts.getFirst().to < firstFault
                && attempts.stream().noneMatch(it -> it.ending.isResponse());
    }

    private static final class AttemptReader {

        private final Trace trace;
        private final List<ClientCall> calls;
        private final long end;

        // Trace indices by client; looked up, never iterated.
        private final Map<String, NavigableSet<Integer>> invocations = new HashMap<>();
        private final Map<String, NavigableSet<Integer>> exits = new HashMap<>();
        private final Map<String, NavigableSet<Integer>> failedConnections = new HashMap<>();

        AttemptReader(Trace trace, List<ClientCall> calls, long end) {
            this.trace = trace;
            this.calls = calls;
            this.end = end;
            calls.forEach(call -> of(invocations, call.client()).add(call.begin()));
            for (var entry :
                    trace.only(
                            NodeCrashed.class,
                            NodeStopped.class,
                            ProgramExited.class,
                            ConnectionFailed.class)) {
                var indices =
                        switch (entry.what()) {
                            case ConnectionFailed it -> of(failedConnections, it.node().name());
                            case NodeCrashed(var node) -> of(exits, node.name());
                            case NodeStopped(var node) -> of(exits, node.name());
                            default -> of(exits, entry.actor());
                        };
                indices.add(entry.index());
            }
        }

        private static NavigableSet<Integer> of(
                Map<String, NavigableSet<Integer>> indices, String client) {
            return indices.computeIfAbsent(client, _ -> new TreeSet<>());
        }

        Attempt attempt(ClientCall call) {
            var ending = ending(call);
            long from = time(call.begin());
            long to = call.end().map(this::time).orElse(end);
            if (ending == Ending.UNKNOWN) {
                // A client need not report that it has stopped waiting.
                to = Math.min(to, next(invocations, call.client(), call.begin()));
            }
            if (call.kind() == Operation.TAKE && ending != Ending.FAILED) {
                // A take may block for as long as its queue is empty.
                return new Attempt(call, to, to, ending);
            }
            return new Attempt(call, from, to, ending);
        }

        private Ending ending(ClientCall call) {
            if (call.status() == Status.OK) {
                return isOfLock(call) && call.result().equals("false")
                        ? Ending.DECLINED
                        : Ending.SUCCEEDED;
            }
            if (call.end().filter(it -> !of(exits, call.client()).contains(it)).isEmpty()) {
                return Ending.UNKNOWN;
            }
            return call.status() == Status.REFUSED && !isUnavailable(call)
                    ? Ending.DECLINED
                    : Ending.FAILED;
        }

        private boolean isUnavailable(ClientCall refused) {
            int last = refused.end().orElseThrow();
            return !of(failedConnections, refused.client()).subSet(refused.begin(), last).isEmpty()
                    || trace.get(last).what() instanceof Printed(var line, _)
                            && UNAVAILABLE.matcher(line).find();
        }

        /// The periods from each acquisition of a lock until its holder releases it or ends.
        List<Interval> held(String lock) {
            var own =
                    calls.stream().filter(it -> isOfLock(it) && it.object().equals(lock)).toList();
            var releases = new HashMap<String, NavigableSet<Integer>>();
            own.stream()
                    .filter(it -> it.kind() == Operation.RELEASE)
                    .forEach(it -> of(releases, it.client()).add(it.begin()));
            var held = new ArrayList<Interval>();
            for (var call : own) {
                if (call.kind() == Operation.ACQUIRE && ending(call) == Ending.SUCCEEDED) {
                    int granted = call.end().orElseThrow();
                    held.add(
                            new Interval(
                                    time(granted),
                                    Math.min(
                                            next(releases, call.client(), granted),
                                            next(exits, call.client(), granted))));
                }
            }
            return held;
        }

        private long next(Map<String, NavigableSet<Integer>> indices, String client, int after) {
            return Optional.ofNullable(of(indices, client).higher(after))
                    .map(this::time)
                    .orElse(end);
        }

        private long time(int entry) {
            return trace.get(entry).time().nanos();
        }
    }
}
