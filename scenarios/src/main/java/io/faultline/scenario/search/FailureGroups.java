package io.faultline.scenario.search;

import io.faultline.report.program.LogProfile;
import io.faultline.report.program.PassingRuns;
import io.faultline.report.program.SuspectLine;
import io.faultline.scenario.campaign.RunRecord;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Clusters the failing runs of a search that share a signature by their likely cause, using the
/// programs' logs. This separates different bugs that end in the same error.
///
/// Each failing run nominates its highest-ranked [SuspectLine]s. The line with the most votes that
/// is also much rarer in passing runs forms a group with the runs that nominated it, and the vote
/// is repeated among the other runs. The remaining runs form the last group. If they share a rare
/// line that the others mostly lack, that line names the group, and other runs with that line join
/// the group if their logs are more similar to its logs.
final class FailureGroups {

    private static final int MAX_GROUPS = 8;
    private static final int MAX_NOMINATIONS = 5;

    /// A suspect is nominated if it has this fraction of its run's highest score.
    private static final double MIN_RELATIVE_SCORE = 0.4;

    /// A group's line occurs in at most this fraction of the passing runs,
    private static final double MAX_FREQUENCY_IN_PASSING_RUNS = 0.25;

    /// is this many times as frequent among the failures,
    private static final double MIN_FAILING_TO_PASSING_RATIO = 3;

    /// and, unless no passing run has it, accounts for this fraction of them: among many failures,
    /// a few have any rare line by chance.
    private static final double MIN_FREQUENCY_IN_FAILURES = 0.05;

    /// A coincidence is no evidence if it is expected this often in a search.
    private static final double COINCIDENCE_THRESHOLD = 0.5;

    /// A run's log is compared with those of at most this many runs of a group.
    private static final int MAX_COMPARED_RUNS = 20;

    /// Failures with one likely cause.
    ///
    /// @param seeds in ascending order
    /// @param first the findings of the lowest seed, and the number of runs
    /// @param commonLine the log record that they have in common
    record Group(List<Long> seeds, SearchSummary.Group first, Optional<CommonLine> commonLine) {}

    private record Failure(SearchSummary.Group run, List<SuspectLine> suspects) {}

    /// @param votesByTemplate by template; the best suspect has 1
    /// @param suspectTemplates of all its suspects, whether nominated or not
    private record Ballot(
            Failure failure,
            Map<Integer, Double> votesByTemplate,
            SortedSet<Integer> suspectTemplates) {}

    private final PassingRuns passingRuns = new PassingRuns();
    private final SortedMap<String, List<Failure>> failuresBySignature = new TreeMap<>();

    void add(RunRecord run) {
        if (run.signature().isClean()) {
            run.log().ifPresent(it -> passingRuns.addRun(it.templates()));
        }
        for (var failure : run.byFailure()) {
            var suspects = run.log().filter(_ -> run.isViolation()).map(LogProfile::suspects);
            failuresBySignature
                    .computeIfAbsent(failure.signature().text(), _ -> new ArrayList<>())
                    .add(new Failure(SearchSummary.Group.of(failure), suspects.orElse(List.of())));
        }
    }

    PassingRuns passingRuns() {
        return passingRuns;
    }

    /// The groups of each signature that has a common line, the largest first.
    SortedMap<String, List<Group>> groupsBySignature() {
        var all = new TreeMap<String, List<Group>>();
        failuresBySignature.forEach((signature, runs) -> all.put(signature, splitIntoGroups(runs)));
        all.values().removeIf(groups -> groups.stream().allMatch(it -> it.commonLine().isEmpty()));
        return all;
    }

    private List<Group> splitIntoGroups(List<Failure> runs) {
        var left = new ArrayList<>(runs.stream().map(this::voteForSuspectLines).toList());
        left.sort(Comparator.comparingLong(it -> it.failure.run.seed()));
        var elected = new LinkedHashMap<Integer, List<Ballot>>();
        while (elected.size() < MAX_GROUPS - 1) {
            var winner = winningTemplate(left, runs.size());
            if (winner.isEmpty()) {
                break;
            }
            int template = winner.get();
            elected.put(
                    template,
                    left.stream().filter(it -> it.votesByTemplate.containsKey(template)).toList());
            left.removeIf(it -> it.votesByTemplate.containsKey(template));
        }
        var groups = new ArrayList<Group>();
        var shared =
                rarestSharedTemplate(
                        left, elected.values().stream().flatMap(List::stream).toList());
        var last = new ArrayList<>(left);
        elected.forEach((template, members) -> {
            var staying = new ArrayList<Ballot>();
            for (var ballot : members) {
                boolean moves =
                        shared.filter(ballot.suspectTemplates::contains).isPresent()
                                && members.size() > 1
                                && meanLogSimilarity(ballot, left)
                                        > meanLogSimilarity(ballot, members);
                (moves ? last : staying).add(ballot);
            }
            if (!staying.isEmpty()) {
                groups.add(buildGroup(staying, Optional.of(template)));
            }
        });
        if (!last.isEmpty()) {
            groups.add(buildGroup(last, shared));
        }
        groups.sort(
                Comparator.comparingInt((Group it) -> -it.seeds().size())
                        .thenComparingLong(it -> it.seeds().getFirst()));
        return groups;
    }

    private Ballot voteForSuspectLines(Failure failure) {
        var ranked = SuspectLine.ranked(failure.suspects, passingRuns, MAX_NOMINATIONS);
        var votes = new LinkedHashMap<Integer, Double>();
        for (var suspect : ranked) {
            double vote = suspect.score(passingRuns) / ranked.getFirst().score(passingRuns);
            if (vote >= MIN_RELATIVE_SCORE) {
                votes.put(suspect.template(), vote);
            }
        }
        var templates = new TreeSet<Integer>();
        failure.suspects.forEach(it -> templates.add(it.template()));
        return new Ballot(failure, votes, templates);
    }

    private Optional<Integer> winningTemplate(List<Ballot> ballots, int all) {
        var votes = new TreeMap<Integer, Double>();
        var voters = new HashMap<Integer, Integer>(); // looked up, never iterated
        for (var ballot : ballots) {
            ballot.votesByTemplate.forEach((template, vote) -> {
                votes.merge(template, vote, Double::sum);
                voters.merge(template, 1, Integer::sum);
            });
        }
        // While passing runs still log unseen lines, an unseen line in one failure is weak
        // evidence.
        double fewestVoters =
                Math.max(
                        passingRuns.expectedNewTemplates() + COINCIDENCE_THRESHOLD,
                        passingRuns.expectedNewTemplates() * ballots.size() > COINCIDENCE_THRESHOLD
                                ? 2
                                : 1);
        return votes.keySet().stream()
                .filter(template -> voters.get(template) >= fewestVoters)
                .filter(template ->
                        isTypicalOfFailures(template, (double) voters.get(template) / all))
                .max(Comparator.comparingDouble(votes::get));
    }

    private boolean isTypicalOfFailures(int template, double support) {
        double frequency = passingRuns.templateProbability(template);
        return frequency <= MAX_FREQUENCY_IN_PASSING_RUNS
                && support >= MIN_FAILING_TO_PASSING_RATIO * frequency
                && (support >= MIN_FREQUENCY_IN_FAILURES
                        || passingRuns.runsWithTemplate(template) == 0);
    }

    /// The rarest line that all remaining runs have and most grouped runs lack, unless that many
    /// runs are likely to share a line by coincidence.
    private Optional<Integer> rarestSharedTemplate(List<Ballot> left, List<Ballot> elected) {
        if (left.size() < 2) {
            return Optional.empty();
        }
        var candidates = left.getFirst().suspectTemplates;
        return candidates.stream()
                .filter(it -> countRunsWithTemplate(it, left) == left.size())
                .filter(it -> 2 * countRunsWithTemplate(it, elected) < elected.size())
                .filter(it -> passingRuns.templateProbability(it) <= MAX_FREQUENCY_IN_PASSING_RUNS)
                .min(Comparator.comparingDouble(passingRuns::templateProbability))
                .filter(it ->
                        StrictMath.pow(passingRuns.templateProbability(it), left.size())
                                        * candidates.size()
                                < COINCIDENCE_THRESHOLD);
    }

    private static long countRunsWithTemplate(int template, List<Ballot> ballots) {
        return ballots.stream().filter(it -> it.suspectTemplates.contains(template)).count();
    }

    /// The mean similarity of a run's log to those of the other runs of a group.
    private double meanLogSimilarity(Ballot ballot, List<Ballot> group) {
        return group.stream()
                .filter(it -> it.failure.run.seed() != ballot.failure.run.seed())
                .limit(MAX_COMPARED_RUNS)
                .mapToDouble(it -> jaccardIndex(ballot.suspectTemplates, it.suspectTemplates))
                .average()
                .orElseThrow();
    }

    /// Each template is weighted by its rarity in passing runs.
    private double jaccardIndex(SortedSet<Integer> first, SortedSet<Integer> second) {
        var union = new TreeSet<>(first);
        union.addAll(second);
        double common = 0;
        double all = 0;
        for (int template : union) {
            double rarity = -StrictMath.log(passingRuns.templateProbability(template));
            all += rarity;
            common += first.contains(template) && second.contains(template) ? rarity : 0;
        }
        return common / all;
    }

    private Group buildGroup(List<Ballot> ballots, Optional<Integer> template) {
        var runs =
                ballots.stream()
                        .map(Ballot::failure)
                        .sorted(Comparator.comparingLong(it -> it.run.seed()))
                        .toList();
        var line =
                runs.getFirst().suspects.stream()
                        .filter(it -> template.equals(Optional.of(it.template())))
                        .findFirst()
                        .map(it ->
                                new CommonLine(
                                        it.line().text(),
                                        passingRuns.runsWithTemplate(it.template()),
                                        passingRuns.runCount()));
        return new Group(
                runs.stream().map(it -> it.run.seed()).toList(),
                runs.stream().map(Failure::run).reduce(SearchSummary.Group::merge).orElseThrow(),
                line);
    }
}
