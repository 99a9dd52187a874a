package io.faultline.report.invariant.history;

import java.util.List;
import java.util.function.UnaryOperator;

/// The sequential specification of one object (register, lock, list, set) for the linearizability
/// checker. It also prunes the search by proposing only the steps that are worth trying. An
/// instance serves one [LinearizationSearch].
///
/// @param <S> the state of the object, an immutable value
interface Model<S> {

    /// A call that has begun and not returned.
    ///
    /// @param bitIndex its position in the bit sets of a [Configuration]
    record Pending(Call call, int bitIndex) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Pending pending && pending.call == call;
        }

        @Override
        public int hashCode() {
            return bitIndex;
        }
    }

    /// A configuration whose next steps are wanted.
    interface Position<S> {
        S state();

        /// The call that is returning, and so cannot be deferred.
        Pending returningCall();

        /// The argument of an earlier [#pursueGoal] that is still owed; null if there is none.
        Pending goalCall();

        /// The calls that must still take effect.
        List<Pending> owedCalls();

        /// The calls with a [key][Model#availabilityKey] that can still change the state, earliest
        /// response first.
        List<Pending> availableCalls(String key);

        /// Lets a call take effect next.
        void applyCall(Pending call, S next);

        /// Asks for the steps that lead up to an owed call.
        void pursueGoal(Pending goal);
    }

    S initialState();

    /// The key under which a call is [available][Position#availableCalls].
    String availabilityKey(Call call);

    /// Whether a call can take effect in a state, with its response, and leave the state unchanged.
    boolean acceptsWithoutChange(S state, Call call);

    /// Offers every step that may have to precede the due call, and the due call itself. Steps that
    /// can just as well follow it are left out.
    void offerSteps(Position<S> position);

    /// Whether a call leaves no trace if it takes effect immediately before a step.
    default boolean overwritesEffectOf(Call step, Call call) {
        return false;
    }

    /// Announces a call that will return.
    default void onInvocation(Call call) {}

    /// Announces a response.
    ///
    /// @param sample one of the states that are possible now
    /// @return a function that brings the possible states into their simplest form
    default UnaryOperator<S> onResponse(Call call, S sample) {
        return UnaryOperator.identity();
    }
}
