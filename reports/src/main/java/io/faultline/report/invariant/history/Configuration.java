package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Model.Pending;

/// A search state of the linearizability checker ([LinearizationSearch]): one way to linearize the
/// history so far, given by the object's state and the pending calls that have or have not taken
/// effect.
///
/// @param state of the object after the linearized calls
/// @param unlinearizedCalls the calls in progress that must still take effect
/// @param appliedCalls the calls in progress that have changed the state, and cannot do so again
/// @param appliedOpenCalls the open calls that have changed the state
/// @param goalCall the call that the next steps lead up to; null if there is none
record Configuration<S>(
        S state,
        Bits unlinearizedCalls,
        Bits appliedCalls,
        Bits appliedOpenCalls,
        Pending goalCall) {

    /// Whether it can continue in every way that another configuration with its state can.
    boolean dominates(Configuration<S> other) {
        return unlinearizedCalls.isSubsetOf(other.unlinearizedCalls)
                && appliedCalls.isSubsetOf(other.appliedCalls)
                && appliedOpenCalls.isSubsetOf(other.appliedOpenCalls);
    }

    /// The weakest configuration that dominates both. It may not be reachable.
    Configuration<S> merge(Configuration<S> other) {
        return new Configuration<>(
                state,
                unlinearizedCalls.and(other.unlinearizedCalls),
                appliedCalls.and(other.appliedCalls),
                appliedOpenCalls.and(other.appliedOpenCalls),
                goalCall);
    }

    Configuration<S> in(S next) {
        return new Configuration<>(
                next, unlinearizedCalls, appliedCalls, appliedOpenCalls, goalCall);
    }

    Configuration<S> withOwed(Pending call) {
        return new Configuration<>(
                state,
                unlinearizedCalls.with(call.bitIndex()),
                appliedCalls,
                appliedOpenCalls,
                goalCall);
    }

    Configuration<S> withGoal(Pending call) {
        return new Configuration<>(state, unlinearizedCalls, appliedCalls, appliedOpenCalls, call);
    }

    /// The same after a call has returned, which frees its bit.
    Configuration<S> after(Pending call) {
        return new Configuration<>(
                state,
                unlinearizedCalls,
                appliedCalls.without(call.bitIndex()),
                appliedOpenCalls,
                null);
    }
}
