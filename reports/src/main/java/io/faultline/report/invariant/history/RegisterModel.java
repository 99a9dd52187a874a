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
    private static final String UNSEEN = "\0";

    private final Map<String, Integer> lastUse = new HashMap<>(); // looked up, never iterated

    RegisterModel(List<Call> calls) {
        for (var call : calls) {
            if (call.is(Operation.SWAP)) {
                lastUse.merge(call.values().getFirst(), call.end(), Math::max);
            } else if (call.is(Operation.READ) && !call.isOpen()) {
                lastUse.merge(call.result(), call.end(), Math::max);
            }
        }
    }

    /// Makes the open writes of values that nobody sees interchangeable.
    static List<Call> simplify(List<Call> calls) {
        var used = new RegisterModel(calls).lastUse;
        return calls.stream()
                .map(call ->
                        call.isOpen()
                                        && call.is(Operation.WRITE)
                                        && !used.containsKey(call.values().getFirst())
                                ? call.withArguments(List.of(UNSEEN))
                                : call)
                .toList();
    }

    @Override
    public String initialState() {
        return "";
    }

    @Override
    public String key(Call call) {
        return "";
    }

    @Override
    public boolean accepts(String value, Call call) {
        if (call.is(Operation.READ)) {
            return value.equals(call.result());
        }
        if (call.is(Operation.SWAP) && !value.equals(call.values().getFirst())) {
            return !call.result().equals(Call.TRUE);
        }
        return call.mutates() && value.equals(call.values().getLast());
    }

    @Override
    public boolean hides(Call step, Call call) {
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
                    canonicalValue(call.values().getLast(), position.returningCall().call().end());
            if (pending.equals(position.returningCall())
                    || isSwap && !call.isOpen()
                    || isWanted(next, owed, available)) {
                position.step(pending, next);
            }
        }
    }

    /// Whether a value explains a response, or lets a swap succeed.
    private boolean isWanted(String value, List<Pending> owed, List<Pending> available) {
        for (var pending : owed) {
            if (!pending.call().is(Operation.WRITE) && accepts(value, pending.call())) {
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
        return lastUse.getOrDefault(value, -1) < now ? UNSEEN : value;
    }

    @Override
    public UnaryOperator<String> onResponse(Call call, String sample) {
        return value -> canonicalValue(value, call.end());
    }
}
