package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Model.Pending;

/// A search state of the linearizability checker ([LinearizationSearch]): one way to linearize the
/// history so far, given by the object's state and the pending calls that have or have not taken
/// effect.
///
/// @param state of the object after the linearized calls
/// @param owed the calls in progress that must still take effect
/// @param spent the calls in progress that have changed the state, and cannot do so again
/// @param spentOpen the open calls that have changed the state
/// @param goal the call that the next steps lead up to; null if there is none
record Configuration<S>(S state, Bits owed, Bits spent, Bits spentOpen, Pending goal) {

    /// Whether it can continue in every way that another configuration with its state can.
    boolean dominates(Configuration<S> other) {
        return owed.isSubsetOf(other.owed)
                && spent.isSubsetOf(other.spent)
                && spentOpen.isSubsetOf(other.spentOpen);
    }

    /// The weakest configuration that dominates both. It may not be reachable.
    Configuration<S> merge(Configuration<S> other) {
        return new Configuration<>(
                state,
                owed.and(other.owed),
                spent.and(other.spent),
                spentOpen.and(other.spentOpen),
                goal);
    }

    Configuration<S> in(S next) {
        return new Configuration<>(next, owed, spent, spentOpen, goal);
    }

    Configuration<S> withOwed(Pending call) {
        return new Configuration<>(state, owed.with(call.bit()), spent, spentOpen, goal);
    }

    Configuration<S> withGoal(Pending call) {
        return new Configuration<>(state, owed, spent, spentOpen, call);
    }

    /// The same after a call has returned, which frees its bit.
    Configuration<S> after(Pending call) {
        return new Configuration<>(state, owed, spent.without(call.bit()), spentOpen, null);
    }
}
