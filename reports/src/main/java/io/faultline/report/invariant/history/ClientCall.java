package io.faultline.report.invariant.history;

import io.faultline.model.Kind;
import io.faultline.model.history.Operation;

import java.util.List;
import java.util.Optional;

/// The public view of one operation in a client history, as its client reported it: arguments,
/// result and status (answered, refused or no response). Used by reports and metrics.
public final class ClientCall {

    private static final int MAX_QUOTE_LENGTH = 60;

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

    ClientCall(Call call, Status status, Optional<Integer> end) {
        this.call = call;
        this.status = status;
        this.end = end;
    }

    public String client() {
        return call.client();
    }

    Call call() {
        return call;
    }

    String id() {
        return call.id();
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
    public Optional<String> writtenValue() {
        return call.mutates() ? call.value() : Optional.empty();
    }

    /// Whether it may change its object.
    public boolean mutates() {
        return call.mutates();
    }

    /// Whether it asks for a change, whatever its result. A transaction does only if it appends.
    public boolean writes() {
        return call.is(Operation.TRANSACTION)
                ? !Transaction.of(call.withoutResponse()).steps().isEmpty()
                : call.withoutResponse().mutates();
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
            call.values()
                    .forEach(it -> text.append(' ').append(Call.abbreviate(it, MAX_QUOTE_LENGTH)));
            if (call.observes()) {
                var result = call.result();
                text.append(" → ")
                        .append(
                                result.isEmpty()
                                        ? "nothing"
                                        : Call.abbreviate(result, MAX_QUOTE_LENGTH));
            }
        }
        return text.toString();
    }
}
