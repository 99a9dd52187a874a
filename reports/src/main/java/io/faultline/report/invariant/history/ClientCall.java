package io.faultline.report.invariant.history;

import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.history.Called;
import io.faultline.model.history.Operation;
import io.faultline.model.history.Refused;
import io.faultline.model.history.Returned;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.report.invariant.history.CallLine.NoAnswer;
import io.faultline.report.invariant.history.CallLine.Refusal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// An operation as its client reported it, for display.
public final class ClientCall {

    private static final int QUOTED = 60;

    /// How a call ended.
    public enum Status {
        /// The service responded.
        OK,
        /// The call certainly had no effect.
        REFUSED,
        /// The call may have had an effect.
        NO_RESPONSE
    }

    private final Call call;
    private final Status status;
    private final Optional<Integer> end;

    private ClientCall(Call call, Status status, Optional<Integer> end) {
        this.call = call;
        this.status = status;
        this.end = end;
    }

    /// All calls of a run, in order of invocation.
    public static List<ClientCall> in(Trace trace) {
        var clients = new LinkedHashMap<String, Client>();
        for (var entry :
                trace.only(
                        Called.class,
                        Returned.class,
                        Refused.class,
                        Printed.class,
                        NodeCrashed.class,
                        ProgramExited.class)) {
            var name = entry.what() instanceof NodeCrashed(var node) ? node.name() : entry.actor();
            clients.computeIfAbsent(name, Client::new).read(entry);
        }
        var calls = new ArrayList<ClientCall>();
        clients.values().forEach(client -> client.addTo(calls));
        calls.sort(Comparator.comparingInt(ClientCall::begin));
        return calls;
    }

    /// Adds to a [ClientLog] when the client stopped waiting, which the checks do not need.
    private static final class Client {
        private final ClientLog log;
        private final NavigableSet<Integer> exits = new TreeSet<>();
        private final Map<String, NavigableSet<Integer>> failures = new HashMap<>(); // by call id

        Client(String name) {
            log = new ClientLog(name);
        }

        void read(Trace.Entry entry) {
            if (entry.what() instanceof NodeCrashed || entry.what() instanceof ProgramExited) {
                log.end(entry.index());
                exits.add(entry.index());
                return;
            }
            log.read(entry);
            failedCall(entry)
                    .ifPresent(id ->
                            failures.computeIfAbsent(id, _ -> new TreeSet<>()).add(entry.index()));
        }

        private static Optional<String> failedCall(Trace.Entry entry) {
            return switch (entry.what()) {
                case Refused(int id) -> Optional.of(Integer.toString(id));
                case Printed(var line, _) ->
                        CallLine.parse(line)
                                .filter(it ->
                                        it.content() instanceof NoAnswer
                                                || it.content() instanceof Refusal)
                                .map(CallLine::id);
                default -> Optional.empty();
            };
        }

        void addTo(List<ClientCall> calls) {
            for (var call : log.calls(false)) {
                calls.add(
                        call.isOpen()
                                ? new ClientCall(call, Status.NO_RESPONSE, failure(call))
                                : new ClientCall(call, Status.OK, Optional.of(call.end())));
            }
            for (var call : log.calls(true)) {
                calls.add(new ClientCall(call, Status.REFUSED, failure(call)));
            }
        }

        private Optional<Integer> failure(Call call) {
            return Stream.of(
                            exits,
                            failures.getOrDefault(call.id(), Collections.emptyNavigableSet()))
                    .flatMap(entries -> Stream.ofNullable(entries.higher(call.begin())))
                    .min(Comparator.naturalOrder());
        }
    }

    public String client() {
        return call.client();
    }

    public String object() {
        return call.object();
    }

    /// The kind of operation, such as `add`.
    public String operation() {
        return Kind.name(call.operation());
    }

    public Operation kind() {
        return call.operation();
    }

    /// What it returned; empty without a response.
    public String result() {
        return call.result();
    }

    /// The value or item that it writes; empty if it only reads.
    public Optional<String> written() {
        return call.mutates() ? call.value() : Optional.empty();
    }

    /// Whether it may change its object.
    public boolean mutates() {
        return call.mutates();
    }

    /// The server that a `list` asked.
    public Optional<String> server() {
        return call.is(Operation.LIST) ? call.values().stream().findFirst() : Optional.empty();
    }

    /// The items that a `list` returned.
    public List<String> items() {
        return call.items();
    }

    public Status status() {
        return status;
    }

    /// The trace index of the invocation.
    public int begin() {
        return call.begin();
    }

    /// The trace index of the response, or of the moment when the client stopped waiting; empty if
    /// it was still waiting at the end of the run.
    public Optional<Integer> end() {
        return end;
    }

    /// For example `call 7: read x → 3`.
    @Override
    public String toString() {
        var text = new StringBuilder("call %s: %s %s".formatted(call.id(), operation(), object()));
        if (!call.operation().isOfLocks()) {
            call.values().forEach(it -> text.append(' ').append(Call.abbreviate(it, QUOTED)));
            if (call.observes()) {
                var result = call.result();
                text.append(" → ")
                        .append(result.isEmpty() ? "nothing" : Call.abbreviate(result, QUOTED));
            }
        }
        return text.toString();
    }
}
