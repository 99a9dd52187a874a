package io.faultline.scenario.search;

import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Guidance;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.guidance.EpisodePlanner;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;
import io.faultline.scenario.guidance.GuidedPlan;
import io.faultline.scenario.guidance.GuidedPlanner;

import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// Divides a coverage-guided search into rounds. The runs of a round are planned together from the
/// feedback of earlier rounds, and may execute in parallel.
///
/// The rounds depend only on the seeds, so the results do not depend on the number of jobs. Each
/// block of seeds has its own [GuidedPlanner], so machines can run whole blocks without
/// communicating.
public final class GuidedRounds {

    /// The number of consecutive seeds that share a corpus.
    public static final int SEEDS_PER_CORPUS = 250;

    /// Early rounds are small, since each run adds much feedback. Later ones can occupy more cores.
    private static final int MIN_ROUND_SIZE = 2;

    private static final int ROUND_SIZE_DIVISOR = 4;

    private final Scenario scenario;
    private final Iterator<Long> remainingSeeds;
    private final SequencedMap<Long, GuidedPlan> currentRound = new LinkedHashMap<>();
    private final boolean hasEpisodes;
    private final List<SeenCall> baselineCalls;
    private GuidedPlanner planner;
    private Optional<EpisodePlanner> episodes = Optional.empty();
    private int plannedRuns = SEEDS_PER_CORPUS;

    GuidedRounds(Search.Plan plan, List<SeenCall> baselineCalls) {
        this.baselineCalls = baselineCalls;
        scenario = plan.scenario();
        remainingSeeds = plan.seeds().iterator();
        hasEpisodes = plan.strategy() == Strategy.EPISODES;
    }

    /// The plans of the next round by seed; empty at the end of the search.
    SequencedMap<Long, GuidedPlan> planNextRound() {
        if (plannedRuns == SEEDS_PER_CORPUS) {
            planner = new GuidedPlanner(scenario);
            episodes =
                    Optional.of(scenario)
                            .filter(_ -> hasEpisodes)
                            .map(it -> new EpisodePlanner(it, baselineCalls));
            plannedRuns = 0;
        }
        currentRound.clear();
        episodes.ifPresent(EpisodePlanner::beginRound);
        int size =
                Math.min(
                        Math.max(MIN_ROUND_SIZE, plannedRuns / ROUND_SIZE_DIVISOR),
                        SEEDS_PER_CORPUS - plannedRuns);
        while (currentRound.size() < size && remainingSeeds.hasNext()) {
            long seed = remainingSeeds.next();
            currentRound.put(
                    seed,
                    episodes.flatMap(it -> it.plan(seed, plannedRuns + currentRound.size()))
                            .orElseGet(() -> planner.generatePlan(seed)));
        }
        plannedRuns += currentRound.size();
        return Collections.unmodifiableSequencedMap(currentRound);
    }

    /// Passes a run's feedback to the guide. Failing runs are not mutated, since most mutations
    /// would fail in the same way. Neither is a stored run whose plan differs from the current one,
    /// as happens after a timed-out run has been rerun.
    void recordFeedback(RunRecord record) {
        var plan = currentRound.get(record.seed());
        var settings = record.guidance().map(Guidance::settings);
        record.guidance()
                .flatMap(Guidance::episodes)
                .ifPresent(results -> episodes.ifPresent(it -> it.record(record.seed(), results)));
        if (!plan.episodes().isEmpty()) {
            // In the corpus, its coverage would keep out the random runs, which can be mutated.
            return;
        }
        boolean isVaried =
                record.signature().isClean()
                        && settings.equals(Optional.of(plan.toSettingOverrides()));
        record.guidance()
                .flatMap(Guidance::feedback)
                .ifPresent(it -> planner.addToCorpus(Optional.of(plan).filter(_ -> isVaried), it));
    }
}
