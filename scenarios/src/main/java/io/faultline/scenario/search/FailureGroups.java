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
import java.util.TreeMap;

/// Divides the failures of programs that share a signature by their likely cause.
///
/// Each failing run nominates its highest-ranked [SuspectLine]s. The one with the most votes that
/// is also much rarer in passing runs forms a group with the runs that nominated it, and the vote
/// is repeated among the others. Runs that are left over form a group without a log line.
final class FailureGroups {

    private static final int MAX_GROUPS = 8;
    private static final int NOMINATIONS = 5;

    /// A suspect is nominated if it has this fraction of its run's highest score.
    private static final double NEAR_BEST = 0.4;

    /// A group's line occurs in at most this fraction of the passing runs,
    private static final double MAX_FREQUENCY = 0.25;

    /// is this many times as frequent among the failures,
    private static final double MIN_LIFT = 3;

    /// and, unless no passing run has it, accounts for this fraction of them: among many failures,
    /// a few have any rare line by chance.
    private static final double MIN_SUPPORT = 0.05;

    /// Failures with one likely cause.
    ///
    /// @param seeds in ascending order
    /// @param first the findings of the lowest seed, and the number of runs
    /// @param line the log record that they have in common
    record Group(List<Long> seeds, Summary.Group first, Optional<CommonLine> line) {}

    private record Failure(Summary.Group run, List<SuspectLine> suspects) {}

    /// @param votes by template; the best suspect has 1
    private record Ballot(Failure failure, Map<Integer, Double> votes) {}

    private final PassingRuns passing = new PassingRuns();
    private final SortedMap<String, List<Failure>> failures = new TreeMap<>();

    void add(RunRecord run) {
        if (run.signature().isClean()) {
            run.log().ifPresent(it -> passing.add(it.templates()));
        } else {
            var suspects = run.log().filter(_ -> run.isViolation()).map(LogProfile::suspects);
            failures.computeIfAbsent(run.signature().text(), _ -> new ArrayList<>())
                    .add(new Failure(Summary.Group.of(run), suspects.orElse(List.of())));
        }
    }

    PassingRuns passing() {
        return passing;
    }

    /// The groups of each signature that has a common line, the largest first.
    SortedMap<String, List<Group>> groups() {
        var all = new TreeMap<String, List<Group>>();
        failures.forEach((signature, runs) -> all.put(signature, divide(runs)));
        all.values().removeIf(groups -> groups.stream().allMatch(it -> it.line().isEmpty()));
        return all;
    }

    private List<Group> divide(List<Failure> runs) {
        var left = new ArrayList<>(runs.stream().map(this::ballot).toList());
        var groups = new ArrayList<Group>();
        while (groups.size() < MAX_GROUPS - 1) {
            var winner = winner(left, runs.size());
            if (winner.isEmpty()) {
                break;
            }
            int template = winner.get();
            groups.add(
                    group(
                            left.stream().filter(it -> it.votes.containsKey(template)).toList(),
                            winner));
            left.removeIf(it -> it.votes.containsKey(template));
        }
        if (!left.isEmpty()) {
            groups.add(group(left, Optional.empty()));
        }
        groups.sort(
                Comparator.comparingInt((Group it) -> -it.seeds().size())
                        .thenComparingLong(it -> it.seeds().getFirst()));
        return groups;
    }

    private Ballot ballot(Failure failure) {
        var ranked = SuspectLine.ranked(failure.suspects, passing, NOMINATIONS);
        var votes = new LinkedHashMap<Integer, Double>();
        for (var suspect : ranked) {
            double vote = suspect.score(passing) / ranked.getFirst().score(passing);
            if (vote >= NEAR_BEST) {
                votes.put(suspect.template(), vote);
            }
        }
        return new Ballot(failure, votes);
    }

    private Optional<Integer> winner(List<Ballot> ballots, int all) {
        var votes = new TreeMap<Integer, Double>();
        var voters = new HashMap<Integer, Integer>(); // looked up, never iterated
        for (var ballot : ballots) {
            ballot.votes.forEach((template, vote) -> {
                votes.merge(template, vote, Double::sum);
                voters.merge(template, 1, Integer::sum);
            });
        }
        // While passing runs still bring new lines, so does any failing run.
        double fewestVoters = passing.novelty() + 0.5;
        return votes.keySet().stream()
                .filter(template -> voters.get(template) >= fewestVoters)
                .filter(template -> isEvidence(template, (double) voters.get(template) / all))
                .max(Comparator.comparingDouble(votes::get));
    }

    private boolean isEvidence(int template, double support) {
        double frequency = passing.frequency(template);
        return frequency <= MAX_FREQUENCY
                && support >= MIN_LIFT * frequency
                && (support >= MIN_SUPPORT || passing.count(template) == 0);
    }

    private Group group(List<Ballot> ballots, Optional<Integer> template) {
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
                                        passing.count(it.template()),
                                        passing.runs()));
        return new Group(
                runs.stream().map(it -> it.run.seed()).toList(),
                runs.stream().map(Failure::run).reduce(Summary.Group::merge).orElseThrow(),
                line);
    }
}
