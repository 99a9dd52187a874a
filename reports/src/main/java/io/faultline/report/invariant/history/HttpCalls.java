package io.faultline.report.invariant.history;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.history.ClientTraffic;
import io.faultline.model.history.ClientTraffic.CallFailed;
import io.faultline.model.history.ClientTraffic.Cause;
import io.faultline.model.history.ClientTraffic.Connected;
import io.faultline.model.history.ClientTraffic.Connecting;
import io.faultline.model.history.ClientTraffic.Connection;
import io.faultline.model.history.ClientTraffic.OtherProtocol;
import io.faultline.model.history.ClientTraffic.RequestSent;
import io.faultline.model.history.ClientTraffic.ResponseArrived;
import io.faultline.model.history.Operation;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.SocketObserved.ConnectionFailed;
import io.faultline.model.observation.SocketObserved.Failure;
import io.faultline.report.invariant.history.ClientCall.Status;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Turns the [ClientTraffic] of one host into calls. They have times and outcomes, but no values,
/// so they belong to no object's history.
final class HttpCalls {

    private final NodeId client;

    private final List<Attempt> attempts = new ArrayList<>();
    private final Map<Connection, Deque<Attempt>> pending = new LinkedHashMap<>();
    private final NavigableMap<Integer, RequestSent> requestsByEntry = new TreeMap<>();

    // These are looked up, never iterated.
    private final Map<Connection, Handshake> unusedHandshakes = new HashMap<>();
    private final Map<NodeId, NavigableSet<Integer>> crashEntries = new HashMap<>();
    private final Set<Integer> httpPorts = new HashSet<>();
    private final Set<NodeId> httpServers = new HashSet<>();

    private Optional<SimTime> lastFailedLookup = Optional.empty();

    private record Handshake(int firstEntry, SimTime start, SimTime end) {
        /// The network does not show whether a request was waiting for its connection, or a pool
        /// had opened that in advance. A call includes the handshake unless the idle time after it
        /// is longer, so that idle time never outweighs it, and a slow handshake is never lost in a
        /// shorter delay of the client.
        boolean isPartOfRequestAt(SimTime time) {
            return time.since(end).compareTo(end.since(start)) <= 0;
        }
    }

    /// A request, or a connection or lookup that has kept one from being sent.
    private static final class Attempt {
        private final int entry;
        private final NodeId server;
        private final int port;
        private final Optional<RequestSent> request;
        private Status status = Status.NO_RESPONSE;
        private Optional<Integer> end = Optional.empty();
        private boolean isCall = true;

        private SimTime sentAt;

        Attempt(int entry, NodeId server, int port, Optional<RequestSent> request) {
            this.entry = entry;
            this.server = server;
            this.port = port;
            this.request = request;
        }
    }

    private HttpCalls(NodeId client) {
        this.client = client;
    }

    /// The calls of all hosts, in no particular order.
    static List<ClientCall> in(Trace trace) {
        var readers = new LinkedHashMap<NodeId, HttpCalls>();
        trace.all(Connecting.class)
                .forEach(it -> readers.computeIfAbsent(it.connection().client(), HttpCalls::new));
        if (readers.isEmpty()) {
            return List.of();
        }
        for (var entry :
                trace.only(ClientTraffic.class, ConnectionFailed.class, NodeCrashed.class)) {
            switch (entry.what()) {
                case ClientTraffic it -> readers.get(it.connection().client()).read(entry, it);
                case NodeCrashed(var node) ->
                        readers.values().forEach(it -> it.onCrash(entry.index(), node));
                case ConnectionFailed(var node, var peer, _, var why)
                        when why == Failure.UNRESOLVED && readers.containsKey(node) ->
                        readers.get(node).onFailedLookup(entry, peer);
                default -> {}
            }
        }
        return readers.values().stream().flatMap(it -> it.calls().stream()).toList();
    }

    private void read(Trace.Entry entry, ClientTraffic event) {
        var connection = event.connection();
        var queue = pending.computeIfAbsent(connection, _ -> new ArrayDeque<>(1));
        switch (event) {
            case Connecting _ ->
                    queue.add(begin(entry.index(), entry.time(), connection, Optional.empty()));
            case Connected _ -> {
                var handshake = queue.remove();
                handshake.isCall = false;
                unusedHandshakes.put(
                        connection, new Handshake(handshake.entry, handshake.sentAt, entry.time()));
            }
            case RequestSent request -> queue.add(beginRequest(entry, request));
            case ResponseArrived it when it.isSuccess() -> end(queue, entry, Status.OK);
            case ResponseArrived it ->
                    end(queue, entry, it.isServerError() ? Status.NO_RESPONSE : Status.REFUSED);
            case CallFailed it when it.cause() == Cause.STOPPED -> queue.remove().isCall = false;
            case CallFailed it -> {
                queue.element().isCall = !hasFoundConnectionStale(queue.element(), entry);
                end(queue, entry, it.call().isEmpty() ? Status.REFUSED : Status.NO_RESPONSE);
            }
            case OtherProtocol _ -> {
                queue.forEach(it -> it.isCall = false);
                queue.clear();
            }
        }
        if (queue.isEmpty()) {
            pending.remove(connection);
        }
    }

    private Attempt beginRequest(Trace.Entry entry, RequestSent request) {
        var connection = request.connection();
        requestsByEntry.put(entry.index(), request);
        httpPorts.add(connection.port());
        httpServers.add(connection.server());
        var handshake = unusedHandshakes.remove(connection);
        boolean hasWaited = handshake != null && handshake.isPartOfRequestAt(entry.time());
        return begin(
                hasWaited ? handshake.firstEntry : entry.index(),
                entry.time(),
                connection,
                Optional.of(request));
    }

    /// A server may close an idle connection at any time. Libraries then repeat a read, and some
    /// also a write if the connection had ended before it. No server has seen such a request, so it
    /// is no call.
    private boolean hasFoundConnectionStale(Attempt attempt, Trace.Entry failure) {
        return failure.what() instanceof CallFailed failed
                && failed.crossedIdleClose()
                && (attempt.sentAt.equals(failure.time())
                        || !attempt.request.orElseThrow().isWrite());
    }

    private Attempt begin(
            int entry, SimTime time, Connection connection, Optional<RequestSent> request) {
        attempts.add(new Attempt(entry, connection.server(), connection.port(), request));
        attempts.getLast().sentAt = time;
        return attempts.getLast();
    }

    private static void end(Deque<Attempt> queue, Trace.Entry entry, Status status) {
        var attempt = queue.remove();
        attempt.status = status;
        attempt.end = Optional.of(entry.index());
    }

    /// One lookup has an entry for each stopped host of its name.
    private void onFailedLookup(Trace.Entry entry, NodeId server) {
        if (httpServers.contains(server) && !lastFailedLookup.equals(Optional.of(entry.time()))) {
            lastFailedLookup = Optional.of(entry.time());
            var attempt = new Attempt(entry.index(), server, 0, Optional.empty());
            attempt.status = Status.REFUSED;
            attempt.end = Optional.of(entry.index());
            attempts.add(attempt);
        }
    }

    private void onCrash(int entry, NodeId node) {
        crashEntries.computeIfAbsent(node, _ -> new TreeSet<>()).add(entry);
    }

    private List<ClientCall> calls() {
        var calls = new ArrayList<ClientCall>();
        for (var attempt : attempts) {
            if (attempt.isCall && (attempt.port == 0 || httpPorts.contains(attempt.port))) {
                calls.add(toCall(attempt, calls.size() + 1));
            }
        }
        return calls;
    }

    private ClientCall toCall(Attempt attempt, int number) {
        // A request that was never sent is probably the one that the client sends next.
        var request =
                attempt.request.orElseGet(() ->
                        Optional.ofNullable(requestsByEntry.higherEntry(attempt.entry))
                                .orElse(requestsByEntry.lastEntry())
                                .getValue());
        return ClientCall.ofHttp(
                new Call(
                        client.name(),
                        Integer.toString(number),
                        request.isWrite() ? Operation.WRITE : Operation.READ,
                        attempt.request.map(RequestSent::call).orElse("connect")
                                + " to "
                                + attempt.server,
                        List.of(),
                        attempt.entry,
                        attempt.status == Status.OK ? attempt.end.orElseThrow() : Call.NEVER,
                        ""),
                attempt.status,
                attempt.end
                        .or(() -> nextCrash(client, attempt))
                        .or(() ->
                                attempt.request.flatMap(_ -> nextCrash(attempt.server, attempt))));
    }

    /// A client without a timeout waits for ever if its server loses power. That does not show
    /// whether the server has recovered.
    private Optional<Integer> nextCrash(NodeId node, Attempt attempt) {
        return Optional.ofNullable(crashEntries.get(node)).map(it -> it.higher(attempt.entry));
    }
}
