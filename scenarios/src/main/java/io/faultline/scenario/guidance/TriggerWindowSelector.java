package io.faultline.scenario.guidance;

import io.faultline.model.cluster.NodeId;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the trigger, host and time window ([TriggerWindow]) for each event-triggered fault in
/// one plan of a guided search. Given the plan's timed faults, it prefers combinations that are
/// [likely to fire][FiringOdds]; a few choices ignore the odds.
final class TriggerWindowSelector {

    private static final double LIKELY = 0.85;
    private static final double LONG_SHOTS = 0.04;
    private static final int ATTEMPTS = 4;

    private final Corpus corpus;
    private final TimedFaults strikes;
    private final long earliest;
    private final long chaos;
    private final PlanRandom dice;
    private final List<Trigger> likely;

    /// @param earliest no window opens before this; like `chaos`, in milliseconds
    TriggerWindowSelector(
            Corpus corpus, TimedFaults strikes, long earliest, long chaos, PlanRandom dice) {
        this.corpus = corpus;
        this.strikes = strikes;
        this.earliest = earliest;
        this.chaos = chaos;
        this.dice = dice;
        likely = corpus.triggers().stream().filter(it -> !likely(it, earliest).isEmpty()).toList();
    }

    /// Empty if no trigger is likely to occur.
    Optional<TriggerWindow> next() {
        if (dice.chance(LONG_SHOTS)) {
            return corpus.chooseTrigger(corpus.triggers(), dice)
                    .map(it ->
                            new TriggerWindow(
                                    it, Optional.of(dice.any(corpus.hosts(it))), earliest));
        }
        return corpus.chooseTrigger(likely, dice).map(this::aim);
    }

    private TriggerWindow aim(Trigger trigger) {
        var aims =
                Stream.generate(this::opening)
                        .limit(corpus.isScarce(trigger) ? 0 : ATTEMPTS)
                        .map(from -> likely(trigger, from))
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElseGet(() -> likely(trigger, earliest));
        return dice.any(aims);
    }

    /// Often the start or end of a timed fault, since rare events occur while the system reacts.
    private long opening() {
        var all = strikes.all();
        if (all.isEmpty() || dice.chance(0.5)) {
            return (long) dice.uniform(earliest, earliest + 0.8 * (chaos - earliest));
        }
        var strike = dice.any(all);
        return strike.to() < chaos && dice.chance(0.6) ? strike.to() : strike.from();
    }

    /// The likely aims at single hosts, or else at any host.
    private List<TriggerWindow> likely(Trigger trigger, long from) {
        var onHosts =
                corpus.hosts(trigger).stream()
                        .filter(host -> strikes.isUpAfter(new NodeId(host), from))
                        .map(host -> new TriggerWindow(trigger, Optional.of(host), from))
                        .filter(this::isLikely)
                        .toList();
        return onHosts.isEmpty()
                ? Stream.of(new TriggerWindow(trigger, Optional.empty(), from))
                        .filter(this::isLikely)
                        .toList()
                : onHosts;
    }

    private boolean isLikely(TriggerWindow aim) {
        var outlook = strikes.outlook(aim.host(), aim.from());
        return corpus.odds().of(aim.trigger(), aim.host(), aim.from(), outlook) >= LIKELY;
    }
}
