package io.faultline.scenario.guidance;

import io.faultline.model.RecordCopier;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.history.BrokerMessage;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.guidance.EpisodeResults.Outcome;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;
import io.faultline.scenario.guidance.Trial.Action;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kinds of call that a search has seen between programs, and the results of its trials.
public final class CallCoverage {
    private static final List<Status> WORST_FIRST =
            List.of(
                    Status.VIOLATED,
                    Status.DIFFERED,
                    Status.STALLED,
                    Status.INCONCLUSIVE,
                    Status.NOT_TRIED,
                    Status.UNCOMPARED,
                    Status.HELD);

    private final Scenario scenario;
    private final UnaryOperator<String> services;
    private final TrialFaults faults;
    private final FirstStartCheck firstStart;
    private final Set<Route> sites = new LinkedHashSet<>();

    /// For each route between programs, those between their hosts.
    private final Map<Route, Map<Route, SeenCall>> calls = new LinkedHashMap<>();

    /// By the route between programs; looked up, never iterated.
    private final Map<Trial, Tally> tallies = new HashMap<>();

    /// The result of a trial over all runs.
    public enum Status {
        HELD,
        VIOLATED,
        /// No check failed, but a test had other effects than without faults.
        DIFFERED,
        /// No check failed, but the system did not recover.
        STALLED,
        /// No check failed, but the comparison of effects left out something that it may have
        /// changed.
        UNCOMPARED,
        INCONCLUSIVE,
        NOT_TRIED
    }

    /// @param seed the first run that it violated, or else in which it differed or stalled
    /// @param stall what did not work again, if it has only stalled
    public record Cell(Action fault, Status status, Optional<Long> seed, Optional<String> stall) {}

    /// @param cells one for each fault that applies and that the swarm permits
    public record Row(String from, String to, String call, List<Cell> cells, CallOrigin origin) {}

    /// The attempts of one trial.
    static final class Tally {
        private final Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
        private Optional<Long> violatingSeed = Optional.empty();
        private Optional<Long> differingSeed = Optional.empty();
        private Optional<Cell> firstStall = Optional.empty();
        private boolean hasLostData;
        private int bystanders;

        /// How many of its undecided attempts were in runs that another trial has failed.
        int bystanders() {
            return bystanders;
        }

        int count(Outcome outcome) {
            return counts.getOrDefault(outcome, 0);
        }

        /// In how many attempts the checks held, so that they need no repetition.
        int passes() {
            return count(Outcome.HELD) + count(Outcome.UNCOMPARED);
        }

        boolean hasLostData() {
            return hasLostData;
        }

        Status status() {
            if (violatingSeed.isPresent()) {
                return Status.VIOLATED;
            }
            if (differingSeed.isPresent()) {
                return Status.DIFFERED;
            }
            if (firstStall.isPresent()) {
                return Status.STALLED;
            }
            if (count(Outcome.UNCOMPARED) > 0) {
                return Status.UNCOMPARED;
            }
            if (count(Outcome.HELD) > 0) {
                return Status.HELD;
            }
            return count(Outcome.UNDECIDED) > 0 ? Status.INCONCLUSIVE : Status.NOT_TRIED;
        }

        /// Whether it is known to break the system.
        boolean isHarmful() {
            return violatingSeed.isPresent() || differingSeed.isPresent() || firstStall.isPresent();
        }

        private Cell toCell(Action fault) {
            return firstStall
                    .filter(_ -> status() == Status.STALLED)
                    .map(it -> RecordCopier.in(it, "fault", fault))
                    .orElse(
                            new Cell(
                                    fault,
                                    status(),
                                    violatingSeed.or(() -> differingSeed),
                                    Optional.empty()));
        }
    }

    /// @param scenario has programs and a swarm
    /// @param baselineCalls those of its run without faults
    public CallCoverage(Scenario scenario, List<SeenCall> baselineCalls) {
        this.scenario = scenario;
        var programs = scenario.system();
        services = programs.serviceNames();
        faults = new TrialFaults(scenario, sites);
        // Backing services come last, so that no restart of an application hides how it took
        // theirs.
        faults.targets().stream()
                .map(NodeId::name)
                .filter(it -> programs.programOn(it).isPresent())
                .sorted(Comparator.comparing(it -> programs.isService(it)))
                .forEach(it ->
                        add(new SeenCall(Route.of(it), Access.WRITE, 1, true, Optional.empty())));
        baselineCalls.forEach(this::add);
        firstStart =
                new FirstStartCheck(
                        baselineCalls.stream().filter(this::isWriteOfFirstStart).toList(),
                        services);
    }

    private void add(SeenCall call) {
        sites.add(call.route());
        calls.computeIfAbsent(call.route().between(services), _ -> new LinkedHashMap<>())
                .merge(call.route(), call, SeenCall::plus);
    }

    /// @return whether the status of a trial has changed
    public boolean add(long seed, EpisodeResults results) {
        // Only the run without faults says what belongs to the first start.
        results.calls().forEach(it -> add(RecordCopier.in(it, "atFirstStart", Optional.empty())));
        boolean hasChanged = false;
        boolean hasCulprit =
                results.attempts().stream().anyMatch(it -> it.outcome() == Outcome.VIOLATED);
        for (var attempt : firstStart.markAttempts(results)) {
            var tally = tallyOf(attempt.trial());
            var before = tally.status();
            tally.counts.merge(attempt.outcome(), 1, Integer::sum);
            tally.hasLostData |= attempt.lostData();
            if (hasCulprit && attempt.outcome() == Outcome.UNDECIDED) {
                tally.bystanders++;
            }
            if (attempt.outcome() == Outcome.VIOLATED && tally.violatingSeed.isEmpty()) {
                tally.violatingSeed = Optional.of(seed);
            }
            if (attempt.outcome() == Outcome.DIFFERED && tally.differingSeed.isEmpty()) {
                tally.differingSeed = Optional.of(seed);
            }
            if ((attempt.outcome() == Outcome.HELD || attempt.outcome() == Outcome.UNCOMPARED)
                    && attempt.stall().isPresent()
                    && tally.firstStall.isEmpty()) {
                tally.firstStall =
                        Optional.of(
                                new Cell(
                                        attempt.trial().action(),
                                        Status.STALLED,
                                        Optional.of(seed),
                                        attempt.stall()));
            }
            hasChanged |= tally.status() != before;
        }
        return hasChanged;
    }

    Tally tallyOf(Trial trial) {
        return tallies.computeIfAbsent(
                new Trial(trial.action(), trial.route().between(services)), _ -> new Tally());
    }

    TrialFaults faults() {
        return faults;
    }

    Scenario scenario() {
        return scenario;
    }

    CallOrigin originOf(SeenCall call) {
        var caller = call.route().from();
        return CallOrigin.of(
                call, scenario.clients().filter(it -> it.hosts().contains(caller)).isPresent());
    }

    /// The trials at the writes of the first start, in the order of these writes.
    List<Trial> firstStartTrials() {
        return calls.keySet().stream()
                .filter(it -> !it.from().equals(it.to())) // Replicas join; they do not migrate.
                .flatMap(route -> Action.atFirstStart().stream().map(it -> new Trial(it, route)))
                .filter(it -> !sitesOf(it).isEmpty())
                .toList();
    }

    /// MySQL commits DDL at once, so a write in a transaction counts too.
    private boolean isWriteOfFirstStart(SeenCall call) {
        return call.atFirstStart().isPresent()
                && (call.access() == Access.WRITE || call.access() == Access.UNCOMMITTED)
                && originOf(call) == CallOrigin.SERVICE;
    }

    /// The other trials between programs that apply and are permitted.
    List<Trial> trials() {
        return calls.keySet().stream().flatMap(this::trialsOf).toList();
    }

    private Stream<Trial> trialsOf(Route route) {
        return (route.hasCall()
                        ? Stream.concat(Action.atCalls().stream(), Stream.of(Action.KILL_CONSUMER))
                        : Stream.of(Action.RESTART))
                .map(it -> new Trial(it, route))
                .filter(it -> !sitesOf(it).isEmpty());
    }

    /// The pairs of hosts at which a trial between programs is possible, the busiest first.
    List<SeenCall> sitesOf(Trial trial) {
        return calls.get(trial.route()).values().stream()
                .filter(it ->
                        trial.action() != Action.CRASH_CALLEE
                                        && trial.action() != Action.ERROR_AFTER
                                || it.access() == Access.WRITE
                                || it.access() == Access.UNKNOWN)
                .filter(it -> !trial.action().isAtFirstStart() || isWriteOfFirstStart(it))
                .filter(it -> trial.action().inChaos() != Action.LOSE_REPLY || it.hasReply())
                // Replicas of a broker fetch from each other, but consume nothing.
                .filter(_ ->
                        trial.action() != Action.KILL_CONSUMER
                                || !trial.route().from().equals(trial.route().to()))
                .filter(it -> faults.allows(new Trial(trial.action(), it.route()), it.message()))
                .sorted(Comparator.comparingInt(it -> -it.count()))
                .toList();
    }

    /// Present if the call between two hosts is a message of a broker.
    Optional<BrokerMessage> messageOf(Route site) {
        return Optional.ofNullable(calls.getOrDefault(site.between(services), Map.of()).get(site))
                .flatMap(SeenCall::message);
    }

    /// By caller and callee, and then the writes of the first start. A row without a call has the
    /// restart of a program.
    public List<Row> rows() {
        var atFirstStart = firstStartTrials();
        var started = atFirstStart.stream().map(Trial::route).collect(Collectors.toSet());
        var rows = new ArrayList<Row>();
        calls.keySet().stream()
                .filter(it -> !started.contains(it) || merged(it).count() > 0)
                .sorted(Comparator.comparing(Route::from).thenComparing(Route::to))
                .forEach(it -> rows.add(rowOf(it, cellsOf(it), originOf(merged(it)))));
        atFirstStart.stream()
                .collect(
                        Collectors.groupingBy(
                                Trial::route,
                                LinkedHashMap::new,
                                Collectors.mapping(
                                        it -> tallyOf(it).toCell(it.action().inChaos()),
                                        Collectors.toList())))
                .forEach((route, cells) -> rows.add(rowOf(route, cells, CallOrigin.FIRST_START)));
        return rows;
    }

    /// A cell with two trials has held only once both have.
    private List<Cell> cellsOf(Route route) {
        var cells = new EnumMap<Action, Cell>(Action.class);
        for (var trial : trialsOf(route).toList()) {
            var column = columnOf(trial);
            cells.merge(column, tallyOf(trial).toCell(column), CallCoverage::worse);
        }
        var longErrors = tallyOf(new Trial(Action.LONG_ERRORS, route)).toCell(Action.ERROR_BEFORE);
        if (longErrors.status != Status.NOT_TRIED) {
            cells.merge(Action.ERROR_BEFORE, longErrors, CallCoverage::worse);
        }
        return List.copyOf(cells.values());
    }

    /// False once another trial of its cell has decided that.
    boolean hasUntriedCell(Trial trial) {
        if (trial.action().isAtFirstStart()) {
            return tallyOf(trial).status() == Status.NOT_TRIED;
        }
        return cellsOf(trial.route()).stream()
                .filter(it -> it.fault == columnOf(trial))
                .allMatch(it -> it.status == Status.NOT_TRIED);
    }

    Action columnOf(Trial trial) {
        if (trial.action() != Action.KILL_CONSUMER) {
            return trial.action();
        }
        var role = sitesOf(trial).getFirst().message().orElseThrow().role();
        return role == BrokerMessage.Role.DELIVERY ? Action.CRASH_CALLEE : Action.KILL_CALLER;
    }

    private static Cell worse(Cell one, Cell other) {
        return WORST_FIRST.indexOf(one.status) <= WORST_FIRST.indexOf(other.status) ? one : other;
    }

    private SeenCall merged(Route route) {
        return calls.get(route).values().stream().reduce(SeenCall::plus).orElseThrow();
    }

    private static Row rowOf(Route route, List<Cell> cells, CallOrigin origin) {
        return new Row(route.from(), route.to(), route.call(), cells, origin);
    }
}
