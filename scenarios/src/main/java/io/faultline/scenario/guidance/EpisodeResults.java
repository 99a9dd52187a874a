package io.faultline.scenario.guidance;

import io.faultline.model.history.BrokerMessage;
import io.faultline.model.history.Insertion;
import io.faultline.model.observation.CallObserved.Access;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a run of episodes adds to the [CallCoverage] of its search.
///
/// @param failure describes the calls that were struck in its stored scenario, if that fails
/// @param effects present if the scenario has a test whose effects are to be compared
public record EpisodeResults(
        List<SeenCall> calls,
        List<Attempt> attempts,
        List<String> failure,
        Optional<EffectCoverage> effects) {
    /// @param count how often it was sent during chaos
    /// @param isSteady whether it was sent during chaos before the first episode, and more often
    ///   than episodes explain
    /// @param provoker otherwise the trial after which it was first sent. A restart of its callee
    ///   goes first, because every connection is opened again after it
    /// @param atFirstStart its number according to [StartWrites]. Present if the run without faults
    ///   sent it as part of a start, and in a run that struck the first start
    /// @param startContent that of these writes
    /// @param message present if it goes to or comes from a broker
    /// @param insertion present if all its occurrences had the same
    public record SeenCall(
            Route route,
            Access access,
            int count,
            boolean isSteady,
            Optional<Trial> provoker,
            Optional<Integer> atFirstStart,
            Optional<StartContent> startContent,
            Optional<BrokerMessage> message,
            Optional<Insertion> insertion) {
        public SeenCall(
                Route route, Access access, int count, boolean isSteady, Optional<Trial> provoker) {
            this(
                    route,
                    access,
                    count,
                    isSteady,
                    provoker,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }

        boolean hasReply() {
            return message.map(BrokerMessage::hasReply).orElse(true);
        }

        SeenCall plus(SeenCall later) {
            boolean steady = isSteady || later.isSteady;
            return new SeenCall(
                    route,
                    later.access == Access.WRITE ? later.access : access,
                    (int) Math.min(Integer.MAX_VALUE, (long) count + later.count),
                    steady,
                    Stream.concat(provoker.stream(), later.provoker.stream())
                            .min(
                                    Comparator.comparing(
                                            it -> !it.equals(Trial.restartOf(route.to()))))
                            .filter(_ -> !steady),
                    sum(atFirstStart, later.atFirstStart),
                    Stream.concat(startContent.stream(), later.startContent.stream())
                            .reduce(StartContent::plus),
                    hasReply() ? message : later.message,
                    insertion.filter(it -> later.insertion.equals(Optional.of(it))));
        }

        private static Optional<Integer> sum(Optional<Integer> one, Optional<Integer> other) {
            return Stream.concat(one.stream(), other.stream()).reduce(Integer::sum);
        }
    }

    /// @param lostData whether its crash discarded unsynced data
    /// @param stall what did not work again afterwards
    public record Attempt(Trial trial, Outcome outcome, boolean lostData, Optional<String> stall) {

        public Attempt(Trial trial, Outcome outcome) {
            this(trial, outcome, false, Optional.empty());
        }
    }

    /// What became of a planned trial.
    public enum Outcome {
        HELD,
        VIOLATED,
        /// No check failed, but a test had other effects than without faults.
        DIFFERED,
        /// No check failed, but the comparison of effects left out something that it may have
        /// changed.
        UNCOMPARED,
        /// Its run was inconclusive, or failed because of another episode.
        UNDECIDED,
        /// Its call did not come.
        MISSED
    }
}
