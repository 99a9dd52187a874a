package io.faultline.report.invariant.history;

import io.faultline.model.Kind;
import io.faultline.model.history.Operation;
import io.faultline.report.text.Printable;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One operation in a client history, from its invocation to its response, as the consistency
/// checkers see it.
///
/// @param client the program or actor that made the call
/// @param id the number that the client gave it
/// @param values its arguments; for a lock, the holder
/// @param invocationIndex the index of the invocation in the trace
/// @param responseIndex the index of the response; [#NEVER] for an open call, which may take effect
///   at any later time, or not at all
/// @param result empty if the call returned nothing or is open
record Call(
        String client,
        String id,
        Operation operation,
        String object,
        List<String> values,
        int invocationIndex,
        int responseIndex,
        String result) {

    static final int NEVER = Integer.MAX_VALUE;
    static final String TRUE = "true";
    static final String FALSE = "false";

    private static final int MAX_QUOTE_LENGTH = 60;
    private static final Pattern ADDRESS_SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}_-]+");

    Call withResponse(int entry, String response) {
        return new Call(client, id, operation, object, values, invocationIndex, entry, response);
    }

    Call withArguments(List<String> arguments) {
        return new Call(
                client, id, operation, object, arguments, invocationIndex, responseIndex, result);
    }

    /// The same call as an operation on another object.
    Call asOperation(Operation kind, String other, String argument, String response) {
        return new Call(
                client,
                id,
                kind,
                other,
                List.of(argument),
                invocationIndex,
                responseIndex,
                response);
    }

    /// The client, and the part of the call's number before a dot: `2.17` belongs to session 2.
    String session() {
        return client + " " + id.substring(0, id.indexOf('.') + 1);
    }

    Call withoutResponse() {
        return withResponse(NEVER, "");
    }

    boolean hasNoResponse() {
        return responseIndex == NEVER;
    }

    boolean is(Operation kind) {
        return operation == kind;
    }

    /// Whether it reports the whole contents of a collection: a list, or a take that found nothing.
    boolean isSnapshot() {
        return !hasNoResponse() && (is(Operation.LIST) || is(Operation.TAKE) && result.isEmpty());
    }

    /// The item that it adds, removes, takes or looks up; empty for a snapshot or an open take.
    String item() {
        if (operation.namesText()) {
            return values.getFirst();
        }
        return is(Operation.TAKE) ? result : "";
    }

    /// The single value or item that it writes or sees; empty for a lock or a snapshot.
    Optional<String> value() {
        var value =
                switch (operation) {
                    case WRITE, SWAP, ADD, REMOVE, CONTAINS, APPEND -> values.getLast();
                    case READ, TAKE -> result;
                    case LIST, ACQUIRE, RELEASE, SCAN, TRANSFER, BALANCES, TRANSACTION -> "";
                };
        return Optional.of(value).filter(it -> !it.isEmpty());
    }

    /// The names in the address that it asked, such as `db1` in `jdbc:h2:tcp://db1/shop`. The
    /// client chooses the form of the address, so they need not all be hosts.
    Stream<String> namesInAddress() {
        return is(Operation.LIST) || is(Operation.SCAN) || is(Operation.BALANCES)
                ? ADDRESS_SEPARATOR.splitAsStream(values.getFirst())
                : Stream.empty();
    }

    /// The items of a snapshot, with duplicates.
    List<String> snapshotItems() {
        return result.isEmpty() ? List.of() : List.of(result.split(" "));
    }

    /// Whether it may change its object.
    boolean mayMutate() {
        return switch (operation) {
            case READ, CONTAINS, LIST, SCAN, BALANCES -> false;
            case WRITE, ACQUIRE, RELEASE, APPEND, TRANSFER, TRANSACTION -> true;
            case SWAP, ADD, REMOVE -> !result.equals(FALSE);
            case TAKE -> !isSnapshot();
        };
    }

    /// Whether its response tells something about the state of its object.
    boolean observesState() {
        return !hasNoResponse()
                && switch (operation) {
                    case READ, LIST, TAKE, ACQUIRE, SCAN, BALANCES -> true;
                    case WRITE, RELEASE, APPEND, TRANSFER -> false;
                    case SWAP, ADD, REMOVE, CONTAINS, TRANSACTION -> !result.isEmpty();
                };
    }

    /// For example `'read x → 3' (client1, call 7)`.
    String describe() {
        return "%s (%s, call %s%s)"
                .formatted(quote(), client, id, hasNoResponse() ? ", no response" : "");
    }

    /// The operation with its values and result, such as `'read x → 1'`.
    String quote() {
        var text = new StringBuilder(Kind.name(operation)).append(' ').append(object);
        if (!operation.isOfLocks()) {
            values.forEach(
                    value -> text.append(' ').append(Printable.truncate(value, MAX_QUOTE_LENGTH)));
        }
        if (observesState() && !operation.isOfLocks()) {
            text.append(" → ")
                    .append(
                            result.isEmpty()
                                    ? "nothing"
                                    : Printable.truncate(result, MAX_QUOTE_LENGTH));
        }
        return "'" + text + "'";
    }
}
