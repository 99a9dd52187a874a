package io.faultline.scenario.guidance;

import io.faultline.model.RecordCopier;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.definition.ComparedEffects;
import io.faultline.scenario.definition.PlannedFault;
import io.faultline.scenario.guidance.CallCoverage.Status;
import io.faultline.scenario.guidance.CallCoverage.Tally;
import io.faultline.scenario.guidance.EpisodeResults.Outcome;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;
import io.faultline.scenario.guidance.Trial.Action;
import io.faultline.scenario.swarm.FaultSampler;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Plans the systematic runs of a guided search. Each has as many of the most urgent open [Trial]s
/// as fit into chaos, one episode for each.
public final class EpisodePlanner {
    /// An optimistic estimate, which sizes a run. Chaos is prolonged if the episodes take longer.
    private static final Duration RECOVERY_TIME = Duration.ofMillis(500);

    private static final int MAX_EPISODES = 32;

    /// An episode that compares effects takes at least two runs of each test.
    private static final int MAX_COMPARED_EPISODES = 16;

    /// Each may cost a start of its program.
    private static final int MAX_FIRST_START_FAULTS = 8;

    /// At a write, these faults find the most: they repeat it, interrupt its caller, or lose it.
    private static final List<Action> BEST_AT_WRITES =
            List.of(
                    Action.LOSE_REPLY,
                    Action.KILL_CALLER,
                    Action.LOSE_REQUEST,
                    Action.KILL_CONSUMER);

    /// A call of a recovery is lost this often, because a client opens several connections.
    private static final int CONNECTIONS = 3;

    private static final int MAX_MISSES = 3;
    private static final int MAX_UNDECIDED = 5;

    /// For a name that stands for different calls or hosts, and for a crash, whose losses are
    /// random.
    private static final int REPEATS = 3;

    /// Shared among the trials whose crashes have discarded unsynced data.
    private static final int LOSSY_CRASHES = 64;

    private final Scenario scenario;
    private final TrialFaults faults;
    private final CallCoverage coverage;

    /// The open attempts that no run of this round has taken, the most urgent first.
    private final Deque<Candidate> queue = new ArrayDeque<>();

    /// The same for the faults at the first start.
    private final Deque<Trial> firstStartQueue = new ArrayDeque<>();

    /// The same for the long errors.
    private final Deque<Trial> longErrorsQueue = new ArrayDeque<>();

    /// A trial that waits for an episode, with the values by which it is ordered.
    ///
    /// @param prelude the trial that provokes its call, if that is rare
    /// @param rank 0 for the first attempt at a restart or a regular write of a service. The
    ///   failure of another trial in the same run does not change it
    /// @param attempt the number of earlier attempts
    /// @param position among the calls between the same programs, so that each pair has an early
    ///   turn
    /// @param isUnlikely whether its call is neither regular nor provoked
    private record Candidate(
            Optional<Trial> prelude,
            Trial trial,
            int rank,
            int attempt,
            int position,
            Merit merit,
            boolean isUnlikely) {
        /// A candidate from a separate queue, which is not ranked.
        static Candidate unranked(Trial trial) {
            return new Candidate(Optional.empty(), trial, 0, 0, 0, Merit.OTHER_CALL, false);
        }

        Stream<Trial> trials() {
            return Stream.concat(prelude.stream(), Stream.of(trial));
        }

        /// A write gets its second fault as the next one of its link gets its first.
        int step() {
            return merit == Merit.BEST_AT_WRITE
                    ? position + BEST_AT_WRITES.indexOf(trial.action())
                    : 0;
        }
    }

    /// Orders the trials of one rank.
    private enum Merit {
        RESTART,
        BEST_AT_WRITE,
        OTHER_AT_WRITE,
        CALL_OF_SERVICE,
        OTHER_CALL
    }

    /// What is left of a search, if no new calls appear.
    ///
    /// @param trials the faults at calls that it has yet to try, and can
    /// @param briefErrors the calls at which errors have held, but only brief ones
    public record Remainder(int trials, int briefErrors) {}

    /// @param baselineCalls those of the run without faults
    public EpisodePlanner(Scenario scenario, List<SeenCall> baselineCalls) {
        this(new CallCoverage(scenario, baselineCalls));
    }

    private EpisodePlanner(CallCoverage coverage) {
        this.coverage = coverage;
        scenario = coverage.scenario();
        faults = coverage.faults();
    }

    public static Remainder remainderOf(CallCoverage coverage) {
        var planner = new EpisodePlanner(coverage);
        planner.beginRound();
        var services = planner.scenario.system().serviceNames();
        UnaryOperator<Trial> betweenPrograms =
                it -> new Trial(it.action(), it.route().between(services));
        long trials =
                Stream.concat(
                                planner.queue.stream().map(Candidate::trial),
                                planner.firstStartQueue.stream())
                        .filter(it -> it.route().hasCall())
                        .filter(it -> coverage.tallyOf(it).status() == Status.NOT_TRIED)
                        .map(betweenPrograms)
                        .filter(coverage::hasUntriedCell)
                        .map(it -> new Trial(coverage.columnOf(it), it.route()))
                        .distinct()
                        .count();
        return new Remainder((int) trials, planner.longErrorsQueue.size());
    }

    public void record(long seed, EpisodeResults results) {
        coverage.add(seed, results);
    }

    /// Begins a round, once all results of the earlier ones are recorded.
    public void beginRound() {
        var trials = coverage.trials();
        var candidates = new ArrayList<Candidate>();
        var positions = new HashMap<Trial, Integer>(); // looked up, never iterated
        int crashes =
                LOSSY_CRASHES
                        / Math.max(1, (int) trials.stream().filter(this::isLossyCrash).count());
        boolean doServicesWrite = trials.stream().anyMatch(this::isAtWriteBetweenServices);
        for (var trial : trials) {
            var sites = coverage.sitesOf(trial).stream().filter(it -> it.count() > 0).toList();
            var tally = coverage.tallyOf(trial);
            int held = tally.passes();
            int misses = tally.count(Outcome.MISSED);
            int undecided = tally.count(Outcome.UNDECIDED);
            if (sites.isEmpty() || isGivenUp(tally)) {
                continue;
            }
            int position =
                    positions.merge(
                            new Trial(
                                    trial.action(),
                                    new Route(trial.route().from(), trial.route().to(), "")),
                            1,
                            Integer::sum);
            for (int i = held;
                    i < Math.max(isLossyCrash(trial) ? crashes : 0, repeatsOf(trial, sites));
                    i++) {
                int attempt = i + misses + undecided;
                var site = sites.get(attempt % sites.size());
                // A rare call may only seem to need its provoker.
                var prelude =
                        site.provoker()
                                .filter(it -> misses != 1 && !coverage.tallyOf(it).isHarmful());
                candidates.add(
                        new Candidate(
                                prelude,
                                new Trial(trial.action(), site.route()),
                                (breaksReconnection(prelude, trial, site)
                                                ? 0
                                                : rankOf(site, doServicesWrite))
                                        + Math.min(attempt - tally.bystanders(), 2),
                                attempt,
                                position,
                                meritOf(trial, site),
                                !site.isSteady() && prelude.isEmpty()));
            }
        }
        queue.clear();
        queue.addAll(inOrder(candidates));
        queueFirstStartTrials();
        queueLongErrors(trials);
    }

    /// At the regular calls that have survived a few errors.
    private void queueLongErrors(List<Trial> trials) {
        longErrorsQueue.clear();
        trials.stream()
                .filter(it -> it.action() == Action.ERROR_BEFORE)
                .filter(it ->
                        coverage.tallyOf(it).passes() > 0 && !coverage.tallyOf(it).isHarmful())
                .map(it -> new Trial(Action.LONG_ERRORS, it.route()))
                .filter(this::isOpen)
                .filter(it -> coverage.sitesOf(it).stream().anyMatch(SeenCall::isSteady))
                .forEach(it -> longErrorsQueue.add(new Trial(it.action(), nextSiteOf(it).route())));
    }

    /// For a trial that has to pass only once.
    private boolean isOpen(Trial trial) {
        var tally = coverage.tallyOf(trial);
        return tally.passes() == 0 && !isGivenUp(tally);
    }

    private static boolean isGivenUp(Tally tally) {
        int held = tally.passes();
        return tally.isHarmful()
                || tally.count(Outcome.MISSED) >= MAX_MISSES + held
                || tally.count(Outcome.UNDECIDED) >= MAX_UNDECIDED + held;
    }

    /// Among the best trials, the callees take turns. Otherwise the many messages to a broker would
    /// keep the few writes to a database waiting.
    private List<Candidate> inOrder(List<Candidate> candidates) {
        var byUrgency =
                Comparator.comparingInt(Candidate::rank)
                        .thenComparingInt(Candidate::attempt)
                        .thenComparing(Candidate::merit);
        var sorted = new ArrayList<>(candidates);
        sorted.sort(
                byUrgency
                        .thenComparingInt(Candidate::step)
                        .thenComparing(it -> it.trial.action())
                        .thenComparingInt(Candidate::position));
        var services = scenario.system().serviceNames();
        // Both are looked up, never iterated.
        var turnsByCallee = new HashMap<String, Integer>();
        var turns = new HashMap<Candidate, Integer>();
        for (var it : sorted) {
            if (it.merit == Merit.BEST_AT_WRITE && it.rank == 0) {
                var callee = services.apply(it.trial.route().to());
                turns.put(it, turnsByCallee.merge(callee, 1, Integer::sum));
            }
        }
        sorted.sort(byUrgency.thenComparingInt(it -> turns.getOrDefault(it, 0)));
        return sorted;
    }

    /// One kind of fault after another, and committed writes first.
    private void queueFirstStartTrials() {
        firstStartQueue.clear();
        coverage.firstStartTrials().stream()
                .filter(this::isOpen)
                .sorted(
                        Comparator.comparing(Trial::action)
                                .thenComparing(it -> nextSiteOf(it).access() != Access.WRITE))
                .forEach(it -> firstStartQueue.add(new Trial(it.action(), nextSiteOf(it).route())));
    }

    private SeenCall nextSiteOf(Trial trial) {
        var sites = coverage.sitesOf(trial);
        return sites.get(coverage.tallyOf(trial).count(Outcome.MISSED) % sites.size());
    }

    private boolean isAtWriteBetweenServices(Trial trial) {
        return !trial.route().from().equals(trial.route().to())
                && coverage.sitesOf(trial).stream()
                        .anyMatch(it ->
                                it.isSteady()
                                        && it.access() == Access.WRITE
                                        && coverage.originOf(it) == CallOrigin.SERVICE);
    }

    private Merit meritOf(Trial trial, SeenCall call) {
        if (trial.action() == Action.RESTART) {
            return Merit.RESTART;
        }
        if (call.access() == Access.WRITE) {
            return BEST_AT_WRITES.contains(trial.action())
                    ? Merit.BEST_AT_WRITE
                    : Merit.OTHER_AT_WRITE;
        }
        return coverage.originOf(call) == CallOrigin.SERVICE
                ? Merit.CALL_OF_SERVICE
                : Merit.OTHER_CALL;
    }

    private boolean isLossyCrash(Trial trial) {
        return trial.action() == Action.CRASH_CALLEE && coverage.tallyOf(trial).hasLostData();
    }

    private static int repeatsOf(Trial trial, List<SeenCall> sites) {
        var busiest = sites.getFirst();
        return busiest.isSteady()
                        && (trial.action() == Action.CRASH_CALLEE
                                || busiest.access() == Access.UNKNOWN)
                ? REPEATS
                : Math.min(REPEATS, sites.size());
    }

    /// Libraries are rarely tested with a connection that fails again while they open it.
    private boolean breaksReconnection(Optional<Trial> prelude, Trial trial, SeenCall call) {
        return trial.action() == Action.LOSE_REQUEST
                && coverage.originOf(call) == CallOrigin.DRIVER
                && prelude.equals(Optional.of(Trial.restartOf(call.route().to())));
    }

    /// @param doServicesWrite if not, the writes of the clients are the best that there is
    private int rankOf(SeenCall call, boolean doServicesWrite) {
        var origin = coverage.originOf(call);
        boolean isBest =
                call.access() == Access.WRITE && (origin == CallOrigin.SERVICE || !doServicesWrite);
        return (call.isSteady() && origin != CallOrigin.DRIVER ? 0 : 2) + (isBest ? 0 : 1);
    }

    /// The plan of a run; empty if it is left to random faults.
    ///
    /// @param position the number of earlier runs
    public Optional<GuidedPlan> plan(long seed, int position) {
        var batch = takeRun(position);
        if (batch.isEmpty()) {
            return Optional.empty();
        }
        var declared = FaultSampler.of(scenario).orElseThrow().explicitFaults(seed);
        int first = 1 + declared.stream().flatMap(it -> it.episode().stream()).reduce(0, Math::max);
        var episodes = new ArrayList<Episode>();
        var generated = new ArrayList<PlannedFault>();
        for (var candidate : batch) {
            int number = first + episodes.size();
            episodes.add(new Episode(number, candidate.prelude, Optional.of(candidate.trial)));
            if (episodes.getLast().strikesFirstStart()) {
                generated.add(faults.planAtFirstStart(candidate.trial));
            } else {
                candidate
                        .trials()
                        .forEach(it ->
                                generated.add(
                                        faults.plan(it, coverage.messageOf(it.route()), number)));
                if (candidate.prelude.isPresent() && candidate.trial.action().losesCall()) {
                    generated.add(
                            RecordCopier.in(
                                    generated.removeLast(), "times", Optional.of(CONNECTIONS)));
                }
            }
        }
        if (batch.stream()
                .noneMatch(it -> it.trial.action() == Action.RESTART && it.attempt == 0)) {
            int number = first + episodes.size();
            faults.fallback(number)
                    .ifPresent(it -> {
                        generated.add(it);
                        episodes.add(new Episode(number, Optional.empty(), Optional.empty()));
                    });
        }
        return Optional.of(new GuidedPlan(seed, false, declared, generated, episodes));
    }

    /// The trials of a run; none if it is left to random faults.
    private List<Candidate> takeRun(int position) {
        if (!firstStartQueue.isEmpty() && isForFirstStart(position)) {
            var batch = new ArrayList<Candidate>();
            var action = firstStartQueue.element().action();
            while (!firstStartQueue.isEmpty()
                    && firstStartQueue.element().action() == action
                    && batch.size() < MAX_FIRST_START_FAULTS) {
                batch.add(Candidate.unranked(firstStartQueue.remove()));
            }
            return batch;
        }
        // Long errors take half of chaos, so they get a run that would have had random faults.
        if (!longErrorsQueue.isEmpty() && !areWritesOpen() && position % 4 == 3) {
            return List.of(Candidate.unranked(longErrorsQueue.remove()));
        }
        return queue.isEmpty() || !isSystematic(position) ? List.of() : takeBatch();
    }

    /// The first start gets runs of its own, because a fault in the warm-up leaves the checks of
    /// later episodes without a baseline. It waits for the best writes, but not for long.
    private boolean isForFirstStart(int position) {
        return areWritesOpen() ? position % 4 == 0 && position > 0 : position % 4 == 2;
    }

    private boolean areWritesOpen() {
        return !queue.isEmpty() && queue.element().rank == 0;
    }

    /// The less urgent the open trials are, the more runs have random faults. Even a system with
    /// many writes gets some, because no trial is a long outage or an overlapping fault.
    private boolean isSystematic(int position) {
        return switch (queue.element().rank) {
            case 0 -> position % 8 != 5;
            case 1 -> position % 2 == 0;
            case 2 -> position % 4 == 0;
            default -> position % 8 == 0;
        };
    }

    /// Lost calls come first in a run, because they are the cheapest and find the most. Restarts
    /// follow, so that they do not repair the damage of the remaining faults. Unlikely calls come
    /// last and get no time, so that no episode waits for them.
    private List<Candidate> takeBatch() {
        var batch = new ArrayList<Candidate>();
        var left = scenario.phases().chaos().minus(faults.baseline());
        var effects = new ComparedEffects(scenario);
        boolean compares = effects.isWanted() && effects.obstacle().isEmpty();
        // Much less urgent trials would only postpone the next runs.
        int maxRank = queue.element().rank + 1;
        while (!queue.isEmpty()
                && queue.element().rank <= maxRank
                && (compares
                        ? batch.size() < MAX_COMPARED_EPISODES
                        : left.isPositive() && batch.size() < MAX_EPISODES)) {
            batch.add(queue.remove());
            if (!batch.getLast().isUnlikely) {
                left =
                        left.minus(
                                batch.getLast()
                                        .trials()
                                        .map(faults::durationOf)
                                        .reduce(RECOVERY_TIME, Duration::plus));
            }
        }
        batch.sort(
                Comparator.comparing(Candidate::isUnlikely)
                        .thenComparing(
                                it -> !it.trials().allMatch(trial -> trial.action().losesCall()))
                        .thenComparing(
                                it -> it.trials().noneMatch(trial -> trial.action().restarts())));
        return batch;
    }
}
