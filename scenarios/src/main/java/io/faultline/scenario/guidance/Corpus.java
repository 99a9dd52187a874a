package io.faultline.scenario.guidance;

import io.faultline.scenario.guidance.Feedback.Moment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// The corpus of a coverage-guided fault search, as in a fuzzer: the fault plans whose runs reached
/// new coverage, and statistics on every [Trigger] seen so far. Selection favours plans with rare
/// coverage, and triggers at which few faults have been aimed.
final class Corpus {

    /// Feedback has up to three moments of a trigger; fewer on average mean that it is scarce.
    private static final double SCARCITY_THRESHOLD = 2.5;

    /// Random times hit a scarce trigger least, so aiming at it gains most.
    private static final int SCARCE_TRIGGER_WEIGHT = 3;

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Integer, Integer> runCountByFeature = new HashMap<>(); // never iterated
    private final Map<Trigger, Usage> triggers = new LinkedHashMap<>();
    private final FiringOdds firingOdds = new FiringOdds();
    private int runCount;

    private static final class Entry {
        private final GuidedPlan plan;
        private final Feedback feedback;
        private int mutationCount;

        Entry(GuidedPlan plan, Feedback feedback) {
            this.plan = plan;
            this.feedback = feedback;
        }
    }

    private static final class Usage {
        private final SortedSet<String> hosts = new TreeSet<>();
        private int runCount;
        private int occurrences;
        private int timesTargeted;

        /// Whether it usually occurs only once or twice in a run.
        boolean isScarce() {
            return occurrences < SCARCITY_THRESHOLD * runCount;
        }
    }

    /// A point in an earlier run up to which a new run replays it before diverging.
    record Branch(GuidedPlan plan, Feedback feedback, Moment moment) {

        /// Whether the fault at a position took effect in that run, as far as is known.
        boolean faultTookEffect(int position) {
            return feedback.reach().map(it -> it.effective().contains(position)).orElse(true);
        }
    }

    /// Records the feedback of a run, and keeps its plan if it reached new coverage.
    ///
    /// @param plan empty if the run must not be varied
    void recordRun(Optional<GuidedPlan> plan, Feedback feedback) {
        runCount++;
        feedback.reach().ifPresent(firingOdds::add);
        boolean isNew = false;
        for (int feature : feedback.features()) {
            isNew |= runCountByFeature.merge(feature, 1, Integer::sum) == 1;
        }
        for (var moment : feedback.moments()) {
            var usage = triggers.computeIfAbsent(moment.trigger(), _ -> new Usage());
            usage.hosts.add(moment.host());
            usage.occurrences++;
        }
        feedback.moments().stream()
                .map(Moment::trigger)
                .distinct()
                .forEach(trigger -> triggers.get(trigger).runCount++);
        if (isNew && plan.isPresent() && !feedback.moments().isEmpty()) {
            entries.add(new Entry(plan.get(), feedback));
        }
    }

    /// The hosts on which a trigger has occurred.
    List<String> hostsThatReached(Trigger trigger) {
        return List.copyOf(triggers.get(trigger).hosts);
    }

    /// The hosts that are known to write files.
    List<String> hostsWithFiles() {
        return triggers.entrySet().stream()
                .filter(it -> it.getKey().source().isFileOperation())
                .flatMap(it -> it.getValue().hosts.stream())
                .distinct()
                .sorted()
                .toList();
    }

    boolean isScarce(Trigger trigger) {
        return triggers.get(trigger).isScarce();
    }

    FiringOdds firingOdds() {
        return firingOdds;
    }

    List<Trigger> triggers() {
        return List.copyOf(triggers.keySet());
    }

    /// Chooses a trigger for a new run.
    Optional<Trigger> chooseTrigger(List<Trigger> candidates, PlanRandom dice) {
        return chooseWeightedTrigger(
                candidates,
                (Usage usage) ->
                        (usage.isScarce() ? SCARCE_TRIGGER_WEIGHT : 1.0)
                                * usage.runCount
                                / runCount,
                dice);
    }

    /// Chooses a moment to replay. Its trigger should be rare, since new runs reach the others.
    Optional<Branch> chooseBranch(Predicate<Branch> isUsable, PlanRandom dice) {
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        Entry entry =
                dice.chooseWeighted(
                        entries,
                        (Entry it) -> coverageRarity(it.feedback) / (1 + it.mutationCount));
        entry.mutationCount++;
        var usable =
                entry.feedback.moments().stream()
                        .filter(moment ->
                                isUsable.test(new Branch(entry.plan, entry.feedback, moment)))
                        .toList();
        return chooseWeightedTrigger(
                        usable.stream().map(Moment::trigger).distinct().toList(),
                        it -> 1.0 / it.runCount,
                        dice)
                .map(trigger -> usable.stream().filter(it -> it.trigger().equals(trigger)).toList())
                .map(moments ->
                        new Branch(entry.plan, entry.feedback, dice.chooseUniformly(moments)));
    }

    /// A group is chosen first, so that verbose logs do not crowd out files and sockets.
    private Optional<Trigger> chooseWeightedTrigger(
            List<Trigger> candidates, ToDoubleFunction<Usage> merit, PlanRandom dice) {
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        ToDoubleFunction<Trigger> weight =
                it -> merit.applyAsDouble(triggers.get(it)) / (1 + triggers.get(it).timesTargeted);
        var groups = new LinkedHashMap<String, List<Trigger>>();
        candidates.forEach(
                it -> groups.computeIfAbsent(it.source().group(), _ -> new ArrayList<>()).add(it));
        var group =
                dice.chooseWeighted(List.copyOf(groups.values()), it -> StrictMath.sqrt(it.size()));
        var chosen = dice.chooseWeighted(group, weight);
        triggers.get(chosen).timesTargeted++;
        return Optional.of(chosen);
    }

    private double coverageRarity(Feedback feedback) {
        double sum = 0;
        for (int feature : feedback.features()) {
            double seen = runCountByFeature.get(feature);
            sum += 1 / (seen * seen);
        }
        return sum;
    }
}
