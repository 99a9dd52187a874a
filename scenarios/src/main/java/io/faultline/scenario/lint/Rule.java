package io.faultline.scenario.lint;

import io.faultline.model.Kind;
import io.faultline.report.text.Kinds;
import io.faultline.scenario.Written;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.lint.Contradiction.Setting;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Settings that must go together. A kind is a record, and its class name in kebab-case is its name
/// in findings.
///
/// What a rule says comes true in the run, or is true of it whatever it does; what is merely
/// unusual breaks none.
public sealed interface Rule
        permits NeedlessSuspicions,
                NoSecondChance,
                RecoveryDelaysHeartbeats,
                BarrierNeverFirst,
                PauseTakenForDeath,
                ClockStepTakenForSilence,
                HopelessAttempts,
                CheckpointsTimeOut,
                TurnNeverComes,
                TurnsCollide,
                OperationsOutlastPause,
                RetriesFeedOverload,
                NeedlessElections,
                VotesComeTooLate,
                ResignsTooLate,
                LeaseOutlastsStore,
                MoveComesTooLate,
                GoalOutOfReach,
                AlertWithinTimeouts,
                QuorumLostForGood,
                MajorityLostForGood,
                TimeoutChangedInPart,
                StartsAfterEnd,
                WithoutEffect {

    Comparator<Contradiction> BY_PLACE =
            Comparator.<Contradiction, Place>comparing(
                            found -> found.settings().getFirst().place(),
                            Comparator.comparing(Place::file)
                                    .thenComparingInt(Place::line)
                                    .thenComparingInt(Place::column))
                    .thenComparing(Contradiction::rule);

    /// The contradictions of a scenario.
    Stream<Contradiction> check(Written written);

    /// Its name.
    default String name() {
        return Kind.name(this);
    }

    /// What breaks this rule.
    ///
    /// @param settings the one to look at first in front
    default Stream<Contradiction> broken(
            String consequence, String inequality, Remedy remedy, Setting... settings) {
        return broken(consequence, inequality, List.of(remedy), settings);
    }

    /// The same with alternative remedies, the best first.
    default Stream<Contradiction> broken(
            String consequence, String inequality, List<Remedy> remedies, Setting... settings) {
        return Stream.of(
                new Contradiction(name(), consequence, inequality, List.of(settings), remedies));
    }

    /// All contradictions of a scenario, in the order of the file and in its own setting names.
    /// Each remedy has been applied to the file and linted again.
    static List<Contradiction> checkAll(Written written) {
        var found = violations(written);
        var remedies = new Remedies(written, found);
        return found.stream()
                .map(it -> it.presented(written, remedies.of(it)))
                .sorted(BY_PLACE)
                .toList();
    }

    /// All contradictions as the rules state them, with remedies that are only proposals.
    static List<Contradiction> violations(Written written) {
        return all().stream().flatMap(rule -> rule.check(written)).toList();
    }

    /// One of each kind.
    static List<Rule> all() {
        return Kinds.of(Rule.class);
    }
}
