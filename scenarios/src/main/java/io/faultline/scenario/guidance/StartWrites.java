package io.faultline.scenario.guidance;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.model.RecordCopier;
import io.faultline.model.history.CallRepeated;
import io.faultline.model.history.Insertion;
import io.faultline.model.history.WriteChecksum;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.CallObserved.CallSent;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Counts the writes of the first start, so that a run with restarts has the same numbers as one
/// without if it has written the same data. An insert counts once it is committed, and a write that
/// can be repeated safely counts once.
final class StartWrites {
    private final Trace trace;

    // No result depends on the order of these.
    private final Set<String> listening = new HashSet<>();
    private final Set<String> serving = new HashSet<>();
    private final Set<Integer> repetitions = new HashSet<>();
    private final Map<Route, Deque<Integer>> unansweredInserts = new HashMap<>();
    private final Set<Route> ongoing = new HashSet<>();
    private final Map<Route, List<Write>> writes = new HashMap<>();

    /// By caller, the inserts that it may still have to commit.
    private final Map<String, List<Write>> open = new HashMap<>();

    /// The inserts that look committed, but get a commit: MySQL needs no `BEGIN`.
    private final Set<Route> silentTransactions = new HashSet<>();

    /// By program, the trace indexes of its starts.
    private final Map<String, List<Integer>> starts = new HashMap<>();

    /// The trace indexes of the inserts that failed, as a copy does on a unique key.
    private final Map<Route, List<Integer>> refusals = new HashMap<>();

    private static final class Write {
        private final CallObserved call;

        /// The trace index of its request.
        private final int request;

        private final boolean isBeforeListening;
        private boolean isSettled;

        private Write(CallObserved call, int request, boolean isBeforeListening) {
            this.call = call;
            this.request = request;
            this.isBeforeListening = isBeforeListening;
        }
    }

    /// @param startEnd a call that a server still sends after this time is part of its regular work
    StartWrites(Trace trace, long startEnd) {
        this.trace = trace;
        Annotation.in(trace, CallRepeated.class).forEach(it -> repetitions.add(it.value().entry()));
        for (var entry :
                trace.only(
                        PortOpened.class,
                        ProgramStarted.class,
                        CallSent.class,
                        CallAnswered.class)) {
            var insertion = Annotation.at(trace, entry.index(), Insertion.class);
            switch (entry.what()) {
                case PortOpened _ -> {
                    listening.add(entry.actor());
                    settleAutocommitted(entry.actor());
                }
                case ProgramStarted _ -> {
                    starts.computeIfAbsent(entry.actor(), _ -> new ArrayList<>())
                            .add(entry.index());
                    listening.remove(entry.actor());
                    serving.remove(entry.actor());
                    open.remove(entry.actor());
                    unansweredInserts.keySet().removeIf(it -> it.from().equals(entry.actor()));
                }
                case CallSent it -> {
                    serving.add(it.to().name());
                    if (entry.time().nanos() > startEnd && serving.contains(it.from().name())) {
                        ongoing.add(Route.of(it));
                    }
                    onSent(it, WriteKind.of(it.call(), insertion), entry.index());
                }
                case CallAnswered it ->
                        onAnswered(it, WriteKind.of(it.call(), insertion), entry.index());
                default -> {}
            }
        }
    }

    SeenCall addCountsTo(SeenCall call) {
        var counted = countedOf(call.route());
        var requests = counted.stream().map(it -> it.request).collect(Collectors.toSet());
        long copies =
                counted.stream()
                        .flatMap(
                                it -> Annotation.at(trace, it.request, CallRepeated.class).stream())
                        .filter(it -> requests.contains(it.entry()))
                        .count();
        long checksumSum =
                counted.stream()
                        .flatMap(it ->
                                Annotation.at(trace, it.request, WriteChecksum.class).stream())
                        .mapToLong(WriteChecksum::value)
                        .sum();
        return RecordCopier.in(
                call,
                "atFirstStart",
                Optional.of(counted.size()),
                "startContent",
                Optional.of(
                        new StartContent(
                                (int) copies, checksumSum, isResumed(call.route(), counted))));
    }

    /// Whether a restart lies between two of the writes, and nothing shows that it found its place.
    private boolean isResumed(Route route, List<Write> counted) {
        var restarts = starts.getOrDefault(route.from(), List.of());
        for (int i = 1; i < counted.size(); i++) {
            int before = counted.get(i - 1).request;
            int after = counted.get(i).request;
            Predicate<Integer> isBetween = it -> before < it && it < after;
            if (restarts.stream().anyMatch(isBetween)
                    && refusals.getOrDefault(route, List.of()).stream().noneMatch(isBetween)
                    && singleWritesOf(route.from()).noneMatch(isBetween)) {
                return true;
            }
        }
        return false;
    }

    /// The requests that a program sends only once, such as the statement of a migration that the
    /// next row of its history table records.
    private Stream<Integer> singleWritesOf(String program) {
        return writes.keySet().stream()
                .filter(it -> it.from().equals(program))
                .map(this::countedOf)
                .filter(it -> it.size() == 1 && it.getFirst().call.access() != Access.READ)
                .map(it -> it.getFirst().request);
    }

    /// Of a call that is part of the regular work, only those count that a server sends before it
    /// listens.
    private List<Write> countedOf(Route route) {
        return writes.getOrDefault(route, List.of()).stream()
                .filter(it -> it.isBeforeListening || !ongoing.contains(route))
                .filter(it ->
                        it.isSettled
                                || it.call.access() == Access.WRITE
                                        && !silentTransactions.contains(route))
                .toList();
    }

    private void onSent(CallSent call, WriteKind kind, int index) {
        // All commits have the same bytes.
        boolean isCopy =
                repetitions.contains(index) && kind != WriteKind.APPEND && kind != WriteKind.COMMIT;
        if (kind == WriteKind.INSERT) {
            unansweredOf(call).add(index);
        } else if (!isCopy) {
            add(call, index).isSettled = true;
        }
    }

    private Deque<Integer> unansweredOf(CallObserved call) {
        return unansweredInserts.computeIfAbsent(Route.of(call), _ -> new ArrayDeque<>());
    }

    private void onAnswered(CallAnswered call, WriteKind kind, int index) {
        // If the caller has restarted since, the request is unknown.
        int request =
                kind == WriteKind.INSERT && !unansweredOf(call).isEmpty()
                        ? unansweredOf(call).remove()
                        : index;
        if (call.error()) {
            refusals.computeIfAbsent(Route.of(call), _ -> new ArrayList<>()).add(request);
            return;
        }
        var caller = call.from().name();
        switch (kind) {
            case INSERT -> openOf(caller).add(add(call, request));
            case COMMIT -> commit(call);
            case ROLLBACK -> openOf(caller).removeIf(it -> it.call.to().equals(call.to()));
            case BOUNDARY -> settleAutocommitted(caller);
            default -> {}
        }
    }

    private void commit(CallAnswered commit) {
        var inserts = openOf(commit.from().name());
        for (var it : inserts) {
            if (it.call.to().equals(commit.to())) {
                it.isSettled = true;
                if (it.call.access() == Access.WRITE) {
                    silentTransactions.add(Route.of(it.call));
                }
            }
        }
        inserts.removeIf(it -> it.isSettled);
    }

    private void settleAutocommitted(String caller) {
        var inserts = openOf(caller);
        inserts.forEach(it -> it.isSettled = it.call.access() == Access.WRITE);
        inserts.removeIf(it -> it.isSettled);
    }

    private List<Write> openOf(String caller) {
        return open.computeIfAbsent(caller, _ -> new ArrayList<>());
    }

    private Write add(CallObserved call, int request) {
        var write = new Write(call, request, !listening.contains(call.from().name()));
        writes.computeIfAbsent(Route.of(call), _ -> new ArrayList<>()).add(write);
        return write;
    }
}
