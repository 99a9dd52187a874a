package io.faultline.scenario.search;

import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.Guidance;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.guidance.CallCoverage;
import io.faultline.scenario.guidance.EffectCoverage;
import io.faultline.scenario.guidance.EpisodePlanner;
import io.faultline.scenario.guidance.EpisodeResults;
import io.faultline.scenario.guidance.Feedback;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// The extra results of a coverage-guided search: how coverage grew, and the generated settings
/// that are needed to reproduce each reported run.
///
/// @param growth the runs that increased the coverage, in order
/// @param settings by seed, for the runs that are not clean and the first run of each other finding
/// @param struckCalls by seed, describes the calls that were struck in the failing runs of episodes
public record GuidedResults(
        List<Step> growth,
        Map<Long, SequencedMap<String, String>> settings,
        TrialTable calls,
        Map<Long, List<String>> struckCalls,
        Optional<TriedShare> share) {

    /// The number of features covered after a number of runs.
    public record Step(long runs, long features) {}

    public GuidedResults {
        growth = List.copyOf(growth);
        settings = Map.copyOf(settings); // looked up, never iterated
    }

    /// Collects the results, one run at a time.
    static final class Collector {
        private final Set<Integer> coveredFeatures = new HashSet<>(); // only counted
        private final List<Step> coverageGrowth = new ArrayList<>();
        private final Map<Long, SequencedMap<String, String>> settingsBySeed = new HashMap<>();
        private final Map<Long, List<String>> struckCalls = new HashMap<>();
        private final Optional<CallCoverage> calls;
        private Optional<EffectCoverage> effects = Optional.empty();

        /// @param calls present if the search has episodes
        Collector(Optional<CallCoverage> calls) {
            this.calls = calls;
        }

        /// @param before has counted the earlier runs
        /// @return whether the run has increased the coverage
        boolean addAndCheckNewCoverage(RunRecord run, RunCounter before) {
            boolean isReported = !run.signature().isClean() || before.isFirstToFind(run);
            run.guidance()
                    .filter(_ -> isReported)
                    .ifPresent(it -> settingsBySeed.put(run.seed(), it.settings()));
            boolean hasGrown =
                    run.guidance()
                            .flatMap(Guidance::feedback)
                            .map(Feedback::features)
                            .map(coveredFeatures::addAll)
                            .orElse(false);
            if (hasGrown) {
                coverageGrowth.add(new Step(before.runCount() + 1, coveredFeatures.size()));
            }
            var episodes = run.guidance().flatMap(Guidance::episodes);
            episodes.filter(_ -> isReported)
                    .ifPresent(it -> struckCalls.put(run.seed(), it.failure()));
            effects =
                    Stream.concat(
                                    effects.stream(),
                                    episodes.flatMap(EpisodeResults::effects).stream())
                            .reduce(EffectCoverage::plus);
            boolean hasTriedMore =
                    calls.isPresent()
                            && episodes.isPresent()
                            && calls.get().add(run.seed(), episodes.get());
            return hasGrown || hasTriedMore;
        }

        /// @param runs how many there have been
        GuidedResults results(long runs) {
            var rows = calls.map(CallCoverage::rows).orElse(List.of());

            return new GuidedResults(
                    coverageGrowth,
                    settingsBySeed,
                    new TrialTable(rows, effects),
                    Map.copyOf(struckCalls),
                    calls.flatMap(it -> TriedShare.of(rows, runs, EpisodePlanner.remainderOf(it))));
        }
    }

    private long featuresCoveredAfter(long runs) {
        return growth.stream()
                .takeWhile(step -> step.runs() <= runs)
                .reduce((_, later) -> later)
                .map(Step::features)
                .orElse(0L);
    }

    /// The coverage after all runs, and how much of it the last quarter added.
    String describeCoverage(long runs) {
        long all = featuresCoveredAfter(runs);
        if (all == 0) {
            return "none: no completed run had a log line, file operation or connection";
        }
        long recent = Math.ceilDiv(runs, 4);
        return "%s; the last %s added %s"
                .formatted(
                        Quantity.count(all, "feature"),
                        recent == 1 ? "run" : Quantity.count(recent, "run"),
                        Quantity.count(all - featuresCoveredAfter(runs - recent)));
    }

    List<String> struckCallsOf(long seed) {
        return struckCalls.getOrDefault(seed, List.of());
    }

    JsonObject json() {
        return new JsonObject()
                .with("features", featuresCoveredAfter(Long.MAX_VALUE))
                .with("growth", growth)
                .with("effects", calls.effects())
                .withUnlessEmpty("calls", calls.rows());
    }
}
