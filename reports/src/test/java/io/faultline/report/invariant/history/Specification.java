package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.ObjectHistory.Type;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The sequential behavior of each type of object, and a checker that tries all orders. It shares
/// no code with the real checker.
record Specification(Type type) {

    /// The value of a register, the holder of a lock, or the items of a collection.
    List<String> initialState() {
        return type == Type.REGISTER || type == Type.LIST ? List.of("") : List.of();
    }

    /// One way in which a call can go.
    record Step(String result, List<String> state) {}

    /// Empty if the call blocks.
    List<Step> possibleSteps(List<String> state, Operation operation, List<String> values) {
        var value = values.isEmpty() ? "" : values.getFirst();
        boolean has = state.contains(value);
        return switch (operation) {
            case READ, LIST -> List.of(new Step(String.join(" ", state), state));
            case WRITE -> List.of(new Step("", values));
            case APPEND -> List.of(new Step("", List.of((state.getFirst() + " " + value).strip())));
            case SCAN, TRANSFER, BALANCES, TRANSACTION ->
                    throw new IllegalArgumentException(operation.name());
            case SWAP -> List.of(new Step(String.valueOf(has), has ? values.subList(1, 2) : state));
            case ACQUIRE -> state.isEmpty() ? List.of(new Step("", values)) : List.of();
            case RELEASE -> List.of(new Step("", without(state, value)));
            case CONTAINS -> List.of(new Step(String.valueOf(has), state));
            case REMOVE -> List.of(new Step(String.valueOf(has), without(state, value)));
            case ADD ->
                    List.of(
                            has && type == Type.SET
                                    ? new Step("false", state)
                                    : new Step(
                                            "true",
                                            Stream.concat(state.stream(), values.stream())
                                                    .sorted()
                                                    .toList()));
            case TAKE ->
                    state.isEmpty()
                            ? List.of(new Step("", state))
                            : state.stream().map(it -> new Step(it, without(state, it))).toList();
        };
    }

    private static List<String> without(List<String> state, String item) {
        var rest = new ArrayList<>(state);
        rest.remove(item);
        return rest;
    }

    boolean isLinearizable(List<Call> calls) {
        return findLinearization(calls, initialState()).isPresent();
    }

    private Optional<List<String>> findLinearization(List<Call> left, List<String> state) {
        int deadline = left.stream().mapToInt(Call::responseIndex).min().orElse(Call.NEVER);
        if (deadline == Call.NEVER) {
            return Optional.of(state);
        }
        for (var call : left) {
            if (call.invocationIndex() > deadline) {
                break;
            }
            var rest = new ArrayList<>(left);
            rest.remove(call);
            for (var step : possibleSteps(state, call.operation(), call.values())) {
                var end =
                        matchesResult(call, step.result())
                                ? findLinearization(rest, step.state())
                                : Optional.<List<String>>empty();
                if (end.isPresent()) {
                    return end;
                }
            }
        }
        return Optional.empty();
    }

    private static boolean matchesResult(Call call, String result) {
        boolean isOptional = result.equals("true") || result.equals("false");
        return call.hasNoResponse()
                || call.result().equals(result)
                || isOptional && call.result().isEmpty();
    }
}
