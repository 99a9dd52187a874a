package io.faultline.report.invariant.history;

import io.faultline.model.Kind;
import io.faultline.model.history.Operation;
import io.faultline.report.text.Printable;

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
    private final Optional<Integer> endIndex;
    private final boolean isHttp;

    ClientCall(Call call, Status status, Optional<Integer> endIndex) {
        this(call, status, endIndex, false);
    }

    private ClientCall(Call call, Status status, Optional<Integer> endIndex, boolean isHttp) {
        this.isHttp = isHttp;
        this.call = call;
        this.status = status;
        this.endIndex = endIndex;
    }

    /// @param call has the request in place of an object, and no values
    static ClientCall ofHttp(Call call, Status status, Optional<Integer> endIndex) {
        return new ClientCall(call, status, endIndex, true);
    }

    /// Whether it was read from the network, and not reported by its client.
    public boolean isHttp() {
        return isHttp;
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
    public String operationName() {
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
        return call.mayMutate() && !isHttp ? call.value() : Optional.empty();
    }

    /// Whether it may change its object.
    public boolean mayMutate() {
        return call.mayMutate();
    }

    /// Whether it asks for a change, whatever its result. A transaction does only if it appends.
    public boolean requestsChange() {
        return call.is(Operation.TRANSACTION)
                ? !Transaction.of(call.withoutResponse()).steps().isEmpty()
                : call.withoutResponse().mayMutate();
    }

    /// The server that a `list` asked.
    public Optional<String> listedServer() {
        return call.is(Operation.LIST) ? call.values().stream().findFirst() : Optional.empty();
    }

    /// The items that a `list` returned.
    public List<String> listedItems() {
        return call.snapshotItems();
    }

    public Status status() {
        return status;
    }

    /// The trace index of the invocation.
    public int invocationIndex() {
        return call.invocationIndex();
    }

    /// The trace index of the response, or of the moment when the client stopped waiting; empty if
    /// it was still waiting at the end of the run.
    public Optional<Integer> endIndex() {
        return endIndex;
    }

    /// For example `call 7: read x → 3`.
    @Override
    public String toString() {
        if (isHttp) {
            return object();
        }
        var text =
                new StringBuilder("call %s: %s %s".formatted(call.id(), operationName(), object()));
        if (!call.operation().isOfLocks()) {
            call.values()
                    .forEach(it ->
                            text.append(' ').append(Printable.truncate(it, MAX_QUOTE_LENGTH)));
            if (call.observesState()) {
                var result = call.result();
                text.append(" → ")
                        .append(
                                result.isEmpty()
                                        ? "nothing"
                                        : Printable.truncate(result, MAX_QUOTE_LENGTH));
            }
        }
        return text.toString();
    }
}
