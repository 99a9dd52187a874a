package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.List;

/// The calls on one object that took effect or may have, in order of invocation.
record History(String object, Type type, List<Call> calls) {

    enum Type {
        REGISTER,
        LOCK,
        SET,
        /// A collection from which clients take. It is a multiset, in no particular order.
        QUEUE
    }

    /// @param sample any call on the object
    static History of(List<Call> calls, Call sample) {
        var type = sample.operation().isOfLocks() ? Type.LOCK : Type.REGISTER;
        if (sample.operation().isOfSets()) {
            type = calls.stream().anyMatch(call -> call.is(Operation.TAKE)) ? Type.QUEUE : Type.SET;
        }
        return new History(sample.object(), type, calls);
    }

    boolean isCollection() {
        return type == Type.SET || type == Type.QUEUE;
    }

    /// The history as it was just before an entry of the trace.
    History before(int entry) {
        if (entry == Call.NEVER) {
            return this;
        }
        return new History(
                object,
                type,
                calls.stream()
                        .filter(call -> call.begin() < entry)
                        .map(call -> call.end() < entry ? call : call.opened())
                        .toList());
    }

    /// The trace index of the first response to an operation, or [Call#NEVER].
    int firstAcknowledged(Operation operation) {
        return calls.stream()
                .filter(call -> call.is(operation))
                .mapToInt(Call::end)
                .min()
                .orElse(Call.NEVER);
    }
}
