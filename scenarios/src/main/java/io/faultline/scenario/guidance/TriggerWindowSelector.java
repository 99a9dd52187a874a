package io.faultline.scenario.guidance;

import io.faultline.model.cluster.NodeId;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the trigger, host and time window ([TriggerWindow]) for each event-triggered fault in
/// one plan of a guided search. Given the plan's timed faults, it prefers combinations that are
/// [likely to fire][FiringOdds]; a few choices ignore the odds.
final class TriggerWindowSelector {

    private static final double MIN_FIRING_PROBABILITY = 0.85;
    private static final double LONG_SHOT_FRACTION = 0.04;
    private static final int MAX_ATTEMPTS = 4;

    private final Corpus corpus;
    private final TimedFaults timedFaults;
    private final long earliestMillis;
    private final long chaosMillis;
    private final PlanRandom random;
    private final List<Trigger> likelyCandidates;

    /// @param earliestMillis no window opens before this; like `chaosMillis`, in milliseconds
    TriggerWindowSelector(
            Corpus corpus,
            TimedFaults timedFaults,
            long earliestMillis,
            long chaosMillis,
            PlanRandom random) {
        this.corpus = corpus;
        this.timedFaults = timedFaults;
        this.earliestMillis = earliestMillis;
        this.chaosMillis = chaosMillis;
        this.random = random;
        likelyCandidates =
                corpus.triggers().stream()
                        .filter(it -> !likelyCandidates(it, earliestMillis).isEmpty())
                        .toList();
    }

    /// Empty if no trigger is likely to occur.
    Optional<TriggerWindow> chooseNextWindow() {
        if (random.trueWithProbability(LONG_SHOT_FRACTION)) {
            return corpus.chooseTrigger(corpus.triggers(), random)
                    .map(it ->
                            new TriggerWindow(
                                    it,
                                    Optional.of(
                                            random.chooseUniformly(corpus.hostsThatReached(it))),
                                    earliestMillis));
        }
        return corpus.chooseTrigger(likelyCandidates, random).map(this::chooseWindow);
    }

    private TriggerWindow chooseWindow(Trigger trigger) {
        var aims =
                Stream.generate(this::chooseWindowStart)
                        .limit(corpus.isScarce(trigger) ? 0 : MAX_ATTEMPTS)
                        .map(from -> likelyCandidates(trigger, from))
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElseGet(() -> likelyCandidates(trigger, earliestMillis));
        return random.chooseUniformly(aims);
    }

    /// Often the start or end of a timed fault, since rare events occur while the system reacts.
    private long chooseWindowStart() {
        var all = timedFaults.injections();
        if (all.isEmpty() || random.trueWithProbability(0.5)) {
            return (long)
                    random.uniform(
                            earliestMillis, earliestMillis + 0.8 * (chaosMillis - earliestMillis));
        }
        var strike = random.chooseUniformly(all);
        return strike.to() < chaosMillis && random.trueWithProbability(0.6)
                ? strike.to()
                : strike.from();
    }

    /// The likely aims at single hosts, or else at any host.
    private List<TriggerWindow> likelyCandidates(Trigger trigger, long from) {
        var onHosts =
                corpus.hostsThatReached(trigger).stream()
                        .filter(host -> timedFaults.recoversBeforeChaosEnds(new NodeId(host), from))
                        .map(host -> new TriggerWindow(trigger, Optional.of(host), from))
                        .filter(this::isLikelyToFire)
                        .toList();
        return onHosts.isEmpty()
                ? Stream.of(new TriggerWindow(trigger, Optional.empty(), from))
                        .filter(this::isLikelyToFire)
                        .toList()
                : onHosts;
    }

    private boolean isLikelyToFire(TriggerWindow aim) {
        var outlook = timedFaults.outlookFrom(aim.host(), aim.fromMillis());
        return corpus.firingOdds()
                        .firingProbability(aim.trigger(), aim.host(), aim.fromMillis(), outlook)
                >= MIN_FIRING_PROBABILITY;
    }
}
