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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The calls of one kind by one client (its reads, its writes, or its calls on one lock), with
/// their timing and outcomes. The liveness check requires each series to make progress separately:
/// a service that can only be read has not recovered.
///
/// @param noun the name of a call in messages, such as `write`
/// @param attempts the calls, in order of their start
/// @param lockHeldPeriods the periods in which some client held the lock; empty for other calls
/// @param lockOrphanedPeriods the periods from a holder's exit without a release until the next
///   grant
record CallSeries(
        String client,
        String noun,
        List<Attempt> attempts,
        List<Interval> lockHeldPeriods,
        List<Interval> lockOrphanedPeriods) {

    static final String READ_NOUN = "read";

    /// Reasons for a refusal that mean that the service is unavailable.
    private static final Pattern UNAVAILABLE_REASONS =
            Pattern.compile(
                    "could not connect|ConnectException|Connection refused|connect timed out"
                            + "|NoRouteToHost|UnknownHost|status 5\\d\\d",
                    Pattern.CASE_INSENSITIVE);

    /// How a call ended.
    enum Ending {
        SUCCEEDED,
        /// The service refused the call, as it may for a conflicting update.
        DECLINED,
        FAILED,
        /// The client or the run ended first, or the client reported no outcome.
        UNKNOWN;

        boolean isResponse() {
            return this == SUCCEEDED || this == DECLINED;
        }
    }

    /// A call, and the time for which its client waited.
    record Attempt(ClientCall call, long fromNanos, long toNanos, Ending ending) {
        long durationNanos() {
            return toNanos - fromNanos;
        }
    }

    /// The series of a run, in order of their first calls.
    ///
    /// @param declared the clients that are known to report the end of every call
    static List<CallSeries> in(
            Trace trace, List<ClientCall> calls, Set<String> declared, long end) {
        var reader = new AttemptReader(trace, calls, declared, end);
        var series = new LinkedHashMap<List<String>, CallSeries>();
        for (var call : calls) {
            var lock = isLockCall(call) ? reader.lockUse(call.object()) : LockUse.NONE;
            series.computeIfAbsent(
                            seriesKey(call),
                            _ ->
                                    new CallSeries(
                                            call.client(),
                                            noun(call),
                                            new ArrayList<>(),
                                            lock.heldPeriods(),
                                            lock.orphanedPeriods()))
                    .attempts
                    .add(reader.toAttempt(call));
        }
        series.values()
                .forEach(it -> it.attempts.sort(Comparator.comparingLong(Attempt::fromNanos)));
        return List.copyOf(series.values());
    }

    /// Regroups series by what shows that a client has recovered. A client may use each lock only
    /// once, so its locks form one series.
    ///
    /// @param isFinalRead whether a call only reads the final state, even if it is a transaction
    static List<CallSeries> regroupByCallKind(
            List<CallSeries> series, Predicate<Attempt> isFinalRead) {
        var groups = new LinkedHashMap<List<String>, CallSeries>();
        for (var calls : series) {
            for (var attempt : calls.attempts) {
                var kind = isLockCall(attempt.call) ? "call on a lock" : calls.noun;
                var noun = isFinalRead.test(attempt) ? READ_NOUN : kind;
                groups.computeIfAbsent(
                                List.of(calls.client, noun),
                                _ ->
                                        new CallSeries(
                                                calls.client,
                                                noun,
                                                new ArrayList<>(),
                                                List.of(),
                                                List.of()))
                        .attempts
                        .add(attempt);
            }
        }
        groups.values()
                .forEach(it -> it.attempts.sort(Comparator.comparingLong(Attempt::fromNanos)));
        return List.copyOf(groups.values());
    }

    private static List<String> seriesKey(ClientCall call) {
        return List.of(call.client(), noun(call));
    }

    private static boolean isLockCall(ClientCall call) {
        return call.kind().isOfLocks();
    }

    private static String noun(ClientCall call) {
        return switch (call.kind()) {
            case READ, CONTAINS, LIST, SCAN, BALANCES -> READ_NOUN;
            case WRITE, SWAP, ADD, REMOVE, APPEND, TRANSFER, TRANSACTION -> "write";
            case TAKE -> "take";
            case ACQUIRE, RELEASE -> "call on lock " + call.object();
        };
    }

    /// The time of the last response until a given time; 0 if there was none.
    long lastResponseNanos(long until) {
        return attempts.stream()
                .filter(it -> it.ending.isResponse() && it.toNanos <= until)
                .mapToLong(Attempt::toNanos)
                .max()
                .orElse(0);
    }

    /// Whether the calls already failed before the first fault and never worked, as for a standby.
    boolean neverWorked(long firstFault) {
        return attempts.getFirst().toNanos < firstFault
                && attempts.stream().noneMatch(it -> it.ending.isResponse());
    }

    /// The same series without the time spent in calls that did not fail.
    CallSeries failedCallsOnly() {
        var kept =
                attempts.stream()
                        .filter(it -> it.ending != Ending.UNKNOWN)
                        .map(it ->
                                it.ending == Ending.FAILED
                                        ? it
                                        : new Attempt(it.call, it.toNanos, it.toNanos, it.ending))
                        .sorted(Comparator.comparingLong(Attempt::fromNanos))
                        .toList();
        return new CallSeries(client, noun, kept, lockHeldPeriods, lockOrphanedPeriods);
    }

    private record LockUse(List<Interval> heldPeriods, List<Interval> orphanedPeriods) {
        static final LockUse NONE = new LockUse(List.of(), List.of());
    }

    private static final class AttemptReader {

        private final Trace trace;
        private final Set<String> declaredClients;
        private final long endNanos;

        // Trace indices by client; looked up, never iterated.
        private final Map<String, NavigableSet<Integer>> invocationIndicesByClient =
                new HashMap<>();
        private final Map<String, NavigableSet<Integer>> exitIndicesByHost = new HashMap<>();
        private final Map<String, NavigableSet<Integer>> failedConnectionIndicesByHost =
                new HashMap<>();

        // Also looked up only.
        private final Map<List<String>, NavigableSet<Integer>> invocationsBySeries =
                new HashMap<>();
        private final Map<String, List<ClientCall>> callsByLock = new HashMap<>();
        private final Map<String, LockUse> lockUseCache = new HashMap<>();
        private final Set<String> concurrentClients = new HashSet<>();

        AttemptReader(
                Trace trace, List<ClientCall> calls, Set<String> declaredClients, long endNanos) {
            this.trace = trace;
            this.declaredClients = declaredClients;
            this.endNanos = endNanos;
            for (var entry :
                    trace.only(
                            NodeCrashed.class,
                            NodeStopped.class,
                            ProgramExited.class,
                            ConnectionFailed.class)) {
                var indices =
                        switch (entry.what()) {
                            case ConnectionFailed it ->
                                    indicesFor(failedConnectionIndicesByHost, it.node().name());
                            case NodeCrashed(var node) ->
                                    indicesFor(exitIndicesByHost, node.name());
                            case NodeStopped(var node) ->
                                    indicesFor(exitIndicesByHost, node.name());
                            default -> indicesFor(exitIndicesByHost, entry.actor());
                        };
                indices.add(entry.index());
            }
            var lastEnds = new HashMap<String, Integer>();
            for (var call : calls) {
                indicesFor(invocationIndicesByClient, call.client()).add(call.invocationIndex());
                indicesFor(invocationsBySeries, seriesKey(call)).add(call.invocationIndex());
                if (isLockCall(call)) {
                    callsByLock.computeIfAbsent(call.object(), _ -> new ArrayList<>()).add(call);
                }
                if (classifyEnding(call) != Ending.UNKNOWN) {
                    if (call.invocationIndex() < lastEnds.getOrDefault(call.client(), 0)) {
                        concurrentClients.add(call.client());
                    }
                    lastEnds.put(call.client(), call.endIndex().orElseThrow());
                }
            }
        }

        private static <K> NavigableSet<Integer> indicesFor(
                Map<K, NavigableSet<Integer>> indices, K key) {
            return indices.computeIfAbsent(key, _ -> new TreeSet<>());
        }

        Attempt toAttempt(ClientCall call) {
            var ending = classifyEnding(call);
            long from = nanosOfEntry(call.invocationIndex());
            long to = call.endIndex().map(this::nanosOfEntry).orElse(endNanos);
            if (ending == Ending.UNKNOWN && !declaredClients.contains(call.client())) {
                // A client need not report that it has stopped waiting, but the calls of its
                // other threads do not show that it has.
                var later =
                        concurrentClients.contains(call.client())
                                ? indicesFor(invocationsBySeries, seriesKey(call))
                                : indicesFor(invocationIndicesByClient, call.client());
                to = Math.min(to, nextEntryTime(later, call.invocationIndex()));
            }
            if (call.kind() == Operation.TAKE && ending != Ending.FAILED) {
                // A take may block for as long as its queue is empty.
                return new Attempt(call, to, to, ending);
            }
            return new Attempt(call, from, to, ending);
        }

        private Ending classifyEnding(ClientCall call) {
            if (call.status() == Status.OK) {
                return isLockCall(call) && call.result().equals("false")
                        ? Ending.DECLINED
                        : Ending.SUCCEEDED;
            }
            if (call.endIndex()
                    .filter(it -> !indicesFor(exitIndicesByHost, call.client()).contains(it))
                    .isEmpty()) {
                return Ending.UNKNOWN;
            }
            return call.status() == Status.REFUSED && !wasRefusedAsUnavailable(call)
                    ? Ending.DECLINED
                    : Ending.FAILED;
        }

        private boolean wasRefusedAsUnavailable(ClientCall refused) {
            int last = refused.endIndex().orElseThrow();
            return !indicesFor(failedConnectionIndicesByHost, refused.client())
                            .subSet(refused.invocationIndex(), last)
                            .isEmpty()
                    || trace.get(last).what() instanceof Printed(var line, _)
                            && UNAVAILABLE_REASONS.matcher(line).find();
        }

        LockUse lockUse(String name) {
            return lockUseCache.computeIfAbsent(name, _ -> computeLockUse(callsByLock.get(name)));
        }

        /// A lock is held from each acquisition until its holder releases it or ends.
        private LockUse computeLockUse(List<ClientCall> calls) {
            var releases = new HashMap<String, NavigableSet<Integer>>();
            var released = new HashMap<String, NavigableSet<Integer>>();
            var grants = new TreeSet<Integer>();
            var acquisitions = new ArrayList<ClientCall>();
            for (var call : calls) {
                if (call.kind() == Operation.RELEASE) {
                    indicesFor(releases, call.client()).add(call.invocationIndex());
                    call.endIndex().ifPresent(indicesFor(released, call.client())::add);
                } else if (classifyEnding(call) == Ending.SUCCEEDED) {
                    grants.add(call.endIndex().orElseThrow());
                    acquisitions.add(call);
                }
            }
            var held = new ArrayList<Interval>();
            var orphaned = new ArrayList<Interval>();
            for (var call : acquisitions) {
                int granted = call.endIndex().orElseThrow();
                var ends = indicesFor(exitIndicesByHost, call.client());
                long until =
                        Math.min(
                                nextEntryTime(indicesFor(releases, call.client()), granted),
                                nextEntryTime(ends, granted));
                held.add(new Interval(nanosOfEntry(granted), until));
                var exit = ends.higher(granted);
                if (exit != null
                        && indicesFor(released, call.client()).subSet(granted, exit).isEmpty()) {
                    orphaned.add(new Interval(nanosOfEntry(exit), nextEntryTime(grants, exit)));
                }
            }
            return new LockUse(Interval.union(held), orphaned);
        }

        private long nextEntryTime(NavigableSet<Integer> indices, int after) {
            return Optional.ofNullable(indices.higher(after))
                    .map(this::nanosOfEntry)
                    .orElse(endNanos);
        }

        private long nanosOfEntry(int entry) {
            return trace.get(entry).time().nanos();
        }
    }
}
