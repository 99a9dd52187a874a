package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The sequential specification of an initially empty register with `read`, `write` and `swap`
/// (compare-and-set), for the linearizability checker.
final class RegisterModel implements Model<String> {

    /// Stands for every value that no later call reads or expects.
    private static final String UNOBSERVED_VALUE = "\0";

    private final Map<String, Integer> lastUseByValue =
            new HashMap<>(); // looked up, never iterated

    RegisterModel(List<Call> calls) {
        for (var call : calls) {
            if (call.is(Operation.SWAP)) {
                lastUseByValue.merge(call.values().getFirst(), call.responseIndex(), Math::max);
            } else if (call.is(Operation.READ) && !call.hasNoResponse()) {
                lastUseByValue.merge(call.result(), call.responseIndex(), Math::max);
            }
        }
    }

    /// Makes the open writes of values that nobody sees interchangeable.
    static List<Call> mergeUnobservedValues(List<Call> calls) {
        var used = new RegisterModel(calls).lastUseByValue;
        return calls.stream()
                .map(call ->
                        call.hasNoResponse()
                                        && call.is(Operation.WRITE)
                                        && !used.containsKey(call.values().getFirst())
                                ? call.withArguments(List.of(UNOBSERVED_VALUE))
                                : call)
                .toList();
    }

    @Override
    public String initialState() {
        return "";
    }

    @Override
    public String availabilityKey(Call call) {
        return "";
    }

    @Override
    public boolean acceptsWithoutChange(String value, Call call) {
        if (call.is(Operation.READ)) {
            return value.equals(call.result());
        }
        if (call.is(Operation.SWAP) && !value.equals(call.values().getFirst())) {
            return !call.result().equals(Call.TRUE);
        }
        return call.mayMutate() && value.equals(call.values().getLast());
    }

    @Override
    public boolean overwritesEffectOf(Call step, Call call) {
        return step.is(Operation.WRITE) && call.is(Operation.WRITE);
    }

    @Override
    public void offerSteps(Position<String> position) {
        var owed = position.owedCalls();
        var available = position.availableCalls("");
        for (var pending : available) {
            var call = pending.call();
            boolean isSwap = call.is(Operation.SWAP);
            if (isSwap && !position.state().equals(call.values().getFirst())) {
                continue;
            }
            var next =
                    canonicalValue(
                            call.values().getLast(),
                            position.returningCall().call().responseIndex());
            if (pending.equals(position.returningCall())
                    || isSwap && !call.hasNoResponse()
                    || isValueNeeded(next, owed, available)) {
                position.applyCall(pending, next);
            }
        }
    }

    /// Whether a value explains a response, or lets a swap succeed.
    private boolean isValueNeeded(String value, List<Pending> owed, List<Pending> available) {
        for (var pending : owed) {
            if (!pending.call().is(Operation.WRITE)
                    && acceptsWithoutChange(value, pending.call())) {
                return true;
            }
        }
        for (var pending : available) {
            if (pending.call().is(Operation.SWAP)
                    && pending.call().values().getFirst().equals(value)) {
                return true;
            }
        }
        return false;
    }

    private String canonicalValue(String value, int now) {
        return lastUseByValue.getOrDefault(value, -1) < now ? UNOBSERVED_VALUE : value;
    }

    @Override
    public UnaryOperator<String> onResponse(Call call, String sample) {
        return value -> canonicalValue(value, call.responseIndex());
    }
}
